package compatibility.gate;

import com.google.common.base.CaseFormat;
import com.google.common.collect.Streams;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The names by which clusters, scripts and alerts know a program, read from the texts in its class files: one line each,
 * which begins with what it names.
 */
final class ExternalNames {
    private static final Pattern WORD = Pattern.compile("[A-Z][A-Za-z0-9]+");
    private static final Pattern ARGUMENT = Pattern.compile("--?[a-z-]+|[a-z]+(-[a-z]+)*");
    private static final Pattern VARIABLE = Pattern.compile("[A-Z][A-Z0-9]*(_[A-Z0-9]+)+|HOSTNAME|KUBECONFIG");

    /** {@code operatorlib.io/release} is a key of an annotation or a label, {@code etcd_cluster} an older one. */
    private static final Pattern KEY =
            Pattern.compile("([a-z0-9.-]+\\.)?(operatorlib\\.io|coreos\\.com)/[a-z0-9.-]*[a-z0-9]|etcd_[a-z]+");

    /** A name that is put together: {@code <cluster>-latch}, {@code <namespace>.<lease>-fence}, {@code <group>/conversion-data}. */
    private static final Pattern SUFFIX = Pattern.compile("(\u0001\\.)?\u0001((-[a-z]+)+|/conversion-[a-z]+)");

    /** What the first argument of these methods names. */
    private static final Map<String, String> NAMING = Map.of(
            "io/operatorlib/Operator.named", "field manager",
            "io/operatorlib/leader/LeaderElection.lease", "lease",
            "io/operatorlib/conversion/ConversionServer.behindService", "webhook service");

    private final SortedSet<String> lines = new TreeSet<>();
    private final Calls calls;
    private final Set<String> programs;

    private ExternalNames(Collection<ClassNode> classes, Collection<ClassNode> library) {
        calls = new Calls(Stream.concat(library.stream(), classes.stream()).toList());
        programs = classes.stream()
                .filter(ExternalNames::takesArguments)
                .map(ExternalNames::file)
                .collect(Collectors.toSet());
    }

    private static boolean takesArguments(ClassNode type) {
        return type.methods.stream()
                .filter(method -> !method.name.startsWith("lambda"))
                .anyMatch(method -> method.desc.equals("([Ljava/lang/String;)V")
                        || (method.desc.startsWith("(Ljava/util/List;")
                                && method.parameters != null
                                && method.parameters.get(0).name.equals("arguments")));
    }

    /** The class that a nested one is in. */
    private static String file(ClassNode type) {
        return type.name.split("\\$", 2)[0];
    }

    /**
     * @param classes of the program
     * @param library the classes by which it reports conditions and Events
     */
    static SortedSet<String> of(Collection<ClassNode> classes, Collection<ClassNode> library) {
        ExternalNames names = new ExternalNames(classes, library);
        classes.forEach(names::addTexts);
        classes.forEach(names::addGiven);
        classes.forEach(names::addCommandLine);
        classes.stream()
                .filter(type -> type.name.endsWith("Reason") || type.name.endsWith("Diagnosis$Cause"))
                .forEach(names::addReasons);
        return names.lines;
    }

    private void add(String what, String name, Pattern form) {
        if (form.matcher(name).matches()) {
            lines.add(what + " " + name);
        }
    }

    private void addTexts(ClassNode type) {
        for (MethodNode method : type.methods) {
            boolean namesConstants = isEnum(type) && method.name.equals("<clinit>");
            for (AbstractInsnNode each : method.instructions) {
                if (each instanceof LdcInsnNode constant && constant.cst instanceof String text && !namesConstants) {
                    add("environment variable", text, VARIABLE);
                    add("key", text, KEY);
                } else if (each instanceof InvokeDynamicInsnNode joined
                        && joined.name.equals("makeConcatWithConstants")
                        && joined.bsmArgs[0] instanceof String recipe
                        && SUFFIX.matcher(recipe).matches()) {
                    lines.add("name *" + recipe.substring(recipe.lastIndexOf('\u0001') + 1));
                }
            }
        }
    }

    /** The commands and options that picocli parses. */
    private void addCommandLine(ClassNode type) {
        readAnnotations(type, "Command", "name").forEach(name -> lines.add("command " + name));
        readAnnotations(type, "Option", "names")
                .flatMap(names -> ((List<?>) names).stream())
                .forEach(name -> lines.add("argument " + name));
    }

    /** The values of an annotation are its attributes' names and values in turn. */
    private static Stream<Object> readAnnotations(ClassNode type, String picocliType, String attribute) {
        return Streams.concat(
                        Stream.ofNullable(type.visibleAnnotations),
                        type.fields.stream().map(field -> field.visibleAnnotations),
                        type.methods.stream().map(method -> method.visibleAnnotations))
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .filter(annotation -> annotation.desc.equals("Lpicocli/CommandLine$" + picocliType + ";"))
                .map(annotation -> annotation.values)
                .filter(values -> values != null && values.contains(attribute))
                .map(values -> values.get(values.indexOf(attribute) + 1));
    }

    private static boolean isEnum(ClassNode type) {
        return (type.access & Opcodes.ACC_ENUM) != 0;
    }

    private void addGiven(ClassNode type) {
        boolean program = programs.contains(file(type));
        calls.search(type, new Calls.Listener() {
            @Override
            public Map<Integer, String> interesting(MethodInsnNode call) {
                Map<Integer, String> interesting = new HashMap<>();
                interesting.put(calls.position(call, "reason"), "reason");
                if (call.owner.equals("io/operatorlib/Condition")) {
                    interesting.put(calls.position(call, "type"), "condition");
                }
                String naming = NAMING.get(call.owner + "." + call.name);
                if (naming != null) {
                    interesting.put(0, naming);
                }
                if (program && call.owner.equals("java/lang/String") && call.name.equals("equals")) {
                    interesting.put(0, "argument");
                }
                interesting.remove(-1);
                return interesting;
            }

            @Override
            public void found(String name, String text) {
                add(name, text, NAMING.containsValue(name) || name.equals("argument") ? ARGUMENT : WORD);
            }
        });
    }

    /** The constants of an enum of reasons, by their codes if they have some. */
    private void addReasons(ClassNode type) {
        Set<String> codes = new TreeSet<>();
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode each : method.instructions) {
                if (method.name.equals("<clinit>")
                        && each instanceof LdcInsnNode constant
                        && constant.cst instanceof String text
                        && WORD.matcher(text).matches()
                        && !text.equals(text.toUpperCase(java.util.Locale.ROOT))) {
                    codes.add(text);
                }
            }
        }
        if (codes.isEmpty()) {
            type.fields.stream()
                    .filter(field -> (field.access & Opcodes.ACC_ENUM) != 0)
                    .map(field -> CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, field.name))
                    .forEach(codes::add);
        }
        codes.forEach(code -> lines.add("reason " + code));
    }
}
