package compatibility.gate;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/** Finds the constant texts that programs give to parameters, through variables and conditions, within a method. */
final class Calls {
    /** By owner, name and descriptor. */
    private final Map<String, MethodNode> methods = new HashMap<>();

    /** @param callable the classes whose parameters are known by name */
    Calls(Collection<ClassNode> callable) {
        for (ClassNode type : callable) {
            type.methods.forEach(method -> methods.put(type.name + "." + method.name + method.desc, method));
        }
    }

    /** Receives what is asked for. */
    interface Listener {
        /** The arguments of a call that are of interest, each with a name for it. */
        Map<Integer, String> interesting(MethodInsnNode call);

        void found(String name, String text);
    }

    /** Where a text parameter of this name stands in a call; -1 if there is none. */
    int position(MethodInsnNode call, String parameter) {
        MethodNode called = methods.get(call.owner + "." + call.name + call.desc);
        if (called == null || called.parameters == null) {
            return -1;
        }
        int index = called.parameters.stream().map(each -> each.name).toList().indexOf(parameter);
        return index >= 0 && isText(call, index) ? index : -1;
    }

    private static boolean isText(MethodInsnNode call, int index) {
        return Type.getArgumentTypes(call.desc)[index].getDescriptor().equals("Ljava/lang/String;");
    }

    void search(ClassNode type, Listener listener) {
        for (MethodNode method : type.methods) {
            Map<MethodInsnNode, Map<Integer, String>> calls = new HashMap<>();
            for (AbstractInsnNode each : method.instructions) {
                if (each instanceof MethodInsnNode call) {
                    Map<Integer, String> interesting = listener.interesting(call);
                    if (!interesting.isEmpty()) {
                        calls.put(call, interesting);
                    }
                }
            }
            if (!calls.isEmpty()) {
                Frame<SourceValue>[] frames = frames(type, method);
                calls.forEach((call, interesting) -> interesting.forEach(
                        (index, name) -> constants(call, index, frames[method.instructions.indexOf(call)])
                                .forEach(text -> listener.found(name, text))));
            }
        }
    }

    private static List<String> constants(MethodInsnNode call, int index, Frame<SourceValue> frame) {
        if (frame == null) {
            return List.of(); // never reached
        }
        int first = frame.getStackSize() - Type.getArgumentTypes(call.desc).length;
        return frame.getStack(first + index).insns.stream()
                .map(each -> each instanceof LdcInsnNode constant && constant.cst instanceof String text ? text : null)
                .filter(Objects::nonNull)
                .toList();
    }

    private static Frame<SourceValue>[] frames(ClassNode type, MethodNode method) {
        try {
            return new Analyzer<>(new Origins()).analyze(type.name, method);
        } catch (AnalyzerException broken) {
            throw new IllegalStateException("cannot follow the values in " + type.name + "." + method.name, broken);
        }
    }

    /** Follows a value through variables to where it comes from. */
    private static final class Origins extends SourceInterpreter {
        private Origins() {
            super(Opcodes.ASM9);
        }

        @Override
        public SourceValue copyOperation(AbstractInsnNode instruction, SourceValue value) {
            return value;
        }
    }
}
