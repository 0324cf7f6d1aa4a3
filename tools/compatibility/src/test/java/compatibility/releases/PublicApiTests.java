package compatibility.releases;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Selects the tests that a user could have written, from class files.
 *
 * <p>A test is selected if the code that it can reach uses the product, and nothing of it that is internal or
 * package-private. That code includes the setup of its class, its sources of arguments, and the helpers that it calls.
 * Today's classes play no part, so no change can remove a test from the selection.
 */
final class PublicApiTests {
    /** Stands for all tests that a class inherits from a contract of the test kit, including those added since. */
    static final String INHERITED = "inherited";

    private static final Pattern TYPE = Pattern.compile("L([^;]+);");
    private static final Pattern TEST = Pattern.compile("Lorg/junit/.*/(\\w*Test|TestFactory|TestTemplate);");

    /**
     * Internal classes with which tests prepare and inspect a cluster, where a user would take a client. Without this
     * allowance, most tests of the engine would be left out. It does not apply to tests in internal packages.
     */
    private static final Pattern TOOLS =
            Pattern.compile("io/operatorlib/internal/(RealScheduler|json/(Json|Codec)|kube/\\w+)(\\$.*)?");

    private final Map<String, ClassNode> product;
    private final Map<String, ClassNode> own;

    /** @param own the release's tests, with their helpers and examples */
    PublicApiTests(Map<String, ClassNode> product, Map<String, ClassNode> own) {
        this.product = product;
        this.own = own;
    }

    /** The tests as {@code package.Class#method}. */
    SortedSet<String> select() {
        SortedSet<String> selected = new TreeSet<>();
        for (ClassNode type : own.values()) {
            if (Modifier.isAbstract(type.access) || !isTestClass(type)) {
                continue;
            }
            for (ClassNode declaring : hierarchy(type.name)) {
                for (MethodNode method : declaring.methods) {
                    if (isTest(method) && new Reach().isOfPublicApi(type, declaring, method)) {
                        selected.add(type.name.replace('/', '.') + "#"
                                + (own.containsKey(declaring.name) ? method.name : INHERITED));
                    }
                }
            }
        }
        return selected;
    }

    private static boolean isTestClass(ClassNode type) {
        return type.name.matches("[^$]*(Test|IT)(\\$.*)?")
                && (type.nestHostClass == null
                        || stream(type.visibleAnnotations).anyMatch(each -> each.desc.endsWith("/Nested;")));
    }

    private static boolean isTest(MethodNode method) {
        return stream(method.visibleAnnotations)
                .anyMatch(each -> TEST.matcher(each.desc).matches());
    }

    /** ASM has null for an empty list. */
    private static <T> Stream<T> stream(List<T> list) {
        return list == null ? Stream.empty() : list.stream();
    }

    /** The type and its supertypes, as far as they are the release's. */
    private List<ClassNode> hierarchy(String name) {
        ClassNode type = own.getOrDefault(name, product.get(name));
        List<ClassNode> types = new ArrayList<>();
        if (type != null) {
            types.add(type);
            types.addAll(hierarchy(type.superName));
            type.interfaces.forEach(each -> types.addAll(hierarchy(each)));
        }
        return types;
    }

    /** A walk through the code that one test can reach. */
    private final class Reach {
        private final Set<Object> visited = new HashSet<>();
        private boolean usesProduct;
        private boolean usesTool;
        private boolean usesHidden;

        boolean isOfPublicApi(ClassNode type, ClassNode declaring, MethodNode test) {
            Set<Object> argumentSources = new HashSet<>(Set.of(test.name));
            stream(test.visibleAnnotations)
                    .filter(each -> each.desc.endsWith("/MethodSource;") && each.values != null)
                    .forEach(each -> argumentSources.addAll((List<?>) each.values.get(1)));
            visitSetup(type.name, argumentSources);
            if (own.containsKey(declaring.name)) {
                visitCode(test);
            }
            return usesProduct && !usesHidden && !(usesTool && type.name.contains("/internal/"));
        }

        private void visitSetup(String name, Set<Object> argumentSources) {
            visitType(name);
            for (ClassNode type : hierarchy(name)) {
                if (own.containsKey(type.name)) {
                    // JUnit's reflection loads the types of all members
                    type.fields.forEach(field -> visitDescriptor(field.desc));
                    for (MethodNode method : type.methods) {
                        visitDescriptor(method.desc);
                        if (method.name.equals("<init>")
                                || argumentSources.contains(method.name)
                                || (method.visibleAnnotations != null && !isTest(method))) {
                            visitCode(method);
                        }
                    }
                }
            }
            if (name.contains("$")) {
                visitSetup(name.substring(0, name.lastIndexOf('$')), argumentSources);
            }
        }

        private void visitDescriptor(String descriptor) {
            if (visited.add(descriptor)) {
                TYPE.matcher(descriptor).results().forEach(type -> visitType(type.group(1)));
            }
        }

        private void visitType(String name) {
            ClassNode type = own.get(name);
            if (TOOLS.matcher(name).matches()) {
                usesTool = true;
            } else if (product.containsKey(name)) {
                usesProduct = true;
                usesHidden |= !Jars.isPublic(name, product);
            } else if (type != null && visited.add(type)) {
                visitType(type.superName);
                type.interfaces.forEach(this::visitType);
                for (MethodNode method : type.methods) {
                    if (method.name.equals("<clinit>") || (mayOverride(type, method) && !isTest(method))) {
                        visitCode(method);
                    }
                }
            }
        }

        /** Such a method can be called without being named. */
        private boolean mayOverride(ClassNode type, MethodNode method) {
            return (method.access & (Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE)) == 0
                    && !(type.interfaces.isEmpty() && type.superName.matches("java/lang/(Object|Record)"));
        }

        private void visitCode(MethodNode method) {
            if (usesHidden || !visited.add(method)) {
                return;
            }
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof MethodInsnNode call) {
                    visitMember(call.owner, call.name, call.desc);
                } else if (instruction instanceof FieldInsnNode field) {
                    visitMember(field.owner, field.name, field.desc);
                } else if (instruction instanceof TypeInsnNode type) {
                    visitConstant(Type.getObjectType(type.desc));
                } else if (instruction instanceof LdcInsnNode constant) {
                    visitConstant(constant.cst);
                } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
                    visitDescriptor(lambda.desc);
                    Stream.of(lambda.bsmArgs).forEach(this::visitConstant);
                }
            }
        }

        private void visitConstant(Object constant) {
            if (constant instanceof Type type) {
                visitDescriptor(type.getDescriptor());
            } else if (constant instanceof Handle member) {
                visitMember(member.getOwner(), member.getName(), member.getDesc());
            }
        }

        private void visitMember(String owner, String name, String descriptor) {
            visitType(owner);
            visitDescriptor(descriptor);
            for (ClassNode type : hierarchy(owner)) {
                for (FieldNode field : type.fields) {
                    if (field.name.equals(name) && field.desc.equals(descriptor)) {
                        usesHidden |= isHidden(type, field.access);
                        return;
                    }
                }
                for (MethodNode method : type.methods) {
                    if (method.name.equals(name) && method.desc.equals(descriptor)) {
                        usesHidden |= isHidden(type, method.access);
                        if (own.containsKey(type.name)) {
                            visitCode(method);
                        }
                        return;
                    }
                }
            }
        }

        private boolean isHidden(ClassNode declaring, int access) {
            return product.containsKey(declaring.name) && (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) == 0;
        }
    }
}
