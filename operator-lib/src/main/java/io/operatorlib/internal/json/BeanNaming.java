package io.operatorlib.internal.json;

import com.google.gson.ExclusionStrategy;
import com.google.gson.FieldAttributes;
import com.google.gson.FieldNamingStrategy;
import com.google.gson.annotations.SerializedName;
import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;

/** Makes Gson, which reads and writes the fields of beans, honour Jackson's annotations: see {@link BeanProperty}. */
final class BeanNaming implements FieldNamingStrategy, ExclusionStrategy {
    @Override
    public String translateName(Field field) {
        return new BeanProperty(field).name();
    }

    /** Earlier releases of this library stored a bean that had no schema under the names of its fields. */
    @Override
    public List<String> alternateNames(Field field) {
        var property = new BeanProperty(field);
        return Stream.concat(Stream.of(field.getName()), JacksonAnnotations.on(property).texts("JsonAlias").stream())
                .distinct()
                .filter(name -> !name.equals(property.name())
                        && BeanProperty.of(field.getDeclaringClass()).stream()
                                .noneMatch(other -> other.name().equals(name)))
                .toList();
    }

    @Override
    public boolean shouldSkipField(FieldAttributes field) {
        try {
            return field.getAnnotation(SerializedName.class) == null // saves the work for client-java's models
                    && new BeanProperty(field.getDeclaringClass().getDeclaredField(field.getName())).ignored();
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public boolean shouldSkipClass(Class<?> type) {
        return false;
    }
}
