package io.operatorlib.testing.apiserver.internal.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerBuilder;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import io.operatorlib.testing.apiserver.internal.schema.Schema.Rule;
import java.util.Map;
import java.util.Optional;

/**
 * A compiled rule of {@code x-kubernetes-validations}.
 *
 * <p>A real server estimates the cost of a rule and rejects expensive ones. This server only limits the size of an
 * expression and the steps of a loop, so a rule that is accepted here may be rejected there.
 */
public final class CelRule {
    /** The limit for a loop: no object can contain a longer list. */
    private static final int LOOP_STEPS = 1_000_000;

    /** The maximum length of an expression; real rules are far shorter. */
    private static final int EXPRESSION_LENGTH = 100_000;

    private static final CelOptions OPTIONS = CelOptions.current()
            .comprehensionMaxIterations(LOOP_STEPS)
            .maxExpressionCodePointSize(EXPRESSION_LENGTH)
            .enableHeterogeneousNumericComparisons(true)
            .enableOptionalSyntax(true)
            .build();

    private static final CelLibrary LIBRARY = CelLibrary.create();

    public static final CelRuntime RUNTIME = CelRuntimeFactory.legacyCelRuntimeBuilder()
            .setOptions(OPTIONS)
            .addLibraries(
                    LIBRARY,
                    CelExtensions.strings(),
                    CelExtensions.optional(),
                    CelExtensions.sets(OPTIONS),
                    CelExtensions.comprehensions())
            .build();

    private final Rule rule;
    private final CelRuntime.Program program;
    private final Optional<CelRuntime.Program> message;
    private final boolean usesOldSelf;

    private CelRule(Rule rule, CelRuntime.Program program, Optional<CelRuntime.Program> message, boolean usesOldSelf) {
        this.rule = rule;
        this.program = program;
        this.message = message;
        this.usesOldSelf = usesOldSelf;
    }

    /** Thrown if a rule does not compile; the message is the server's. */
    public static final class UncompilableException extends Exception {
        private static final long serialVersionUID = 1;

        private final String field;

        UncompilableException(String field, String message) {
            super(message);
            this.field = field;
        }

        /** The invalid part of the rule: {@code rule} or {@code messageExpression}. */
        public String field() {
            return field;
        }
    }

    /** Creates a compiler for rules on values of a type. Rules with {@code optionalOldSelf} need a separate one. */
    static CelCompiler compiler(CelTypes types, CelType self, boolean optionalOldSelf) {
        return language()
                .setTypeProvider(types.provider())
                .addVar("self", self)
                .addVar("oldSelf", optionalOldSelf ? OptionalType.create(self) : self)
                .build();
    }

    /** CEL with the libraries of Kubernetes, and no variables yet. */
    public static CelCompilerBuilder language() {
        return CelCompilerFactory.standardCelCompilerBuilder()
                .setOptions(OPTIONS)
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                .addLibraries(
                        LIBRARY,
                        CelExtensions.strings(),
                        CelExtensions.optional(),
                        CelExtensions.sets(OPTIONS),
                        CelExtensions.comprehensions());
    }

    static CelRule compile(Rule rule, CelCompiler compiler) throws UncompilableException {
        CelAbstractSyntaxTree ast = checked(compiler, rule.rule(), "rule", "compilation failed: ");
        if (!ast.getResultType().equals(SimpleType.BOOL)) {
            throw new UncompilableException("rule", "cel expression must evaluate to a bool");
        }
        Optional<CelRuntime.Program> message = Optional.empty();
        if (!rule.messageExpression().isEmpty()) {
            CelAbstractSyntaxTree text = checked(
                    compiler, rule.messageExpression(), "messageExpression", "messageExpression compilation failed: ");
            if (!text.getResultType().equals(SimpleType.STRING)) {
                throw new UncompilableException("messageExpression", "messageExpression must evaluate to a string");
            }
            message = Optional.of(program(text));
        }
        boolean usesOldSelf = ast.getReferenceMap().values().stream()
                .anyMatch(reference -> reference.name().equals("oldSelf"));
        return new CelRule(rule, program(ast), message, usesOldSelf);
    }

    private static CelAbstractSyntaxTree checked(CelCompiler compiler, String text, String field, String start)
            throws UncompilableException {
        try {
            CelValidationResult result = compiler.compile(text);
            if (result.hasError()) {
                throw new UncompilableException(field, start + errors(result));
            }
            return result.getAst();
        } catch (CelValidationException e) {
            throw new UncompilableException(field, start + e.getMessage());
        }
    }

    /** Converts error messages to those of CEL's Go implementation. */
    private static String errors(CelValidationResult result) {
        return result.getErrorString()
                .replaceAll(
                        "(<input>:[0-9]+:[0-9]+: )(mismatched|extraneous|missing|token|no viable)",
                        "$1Syntax error: $2")
                .replaceAll(" \\(candidates: .*\\)", "");
    }

    private static CelRuntime.Program program(CelAbstractSyntaxTree ast) throws UncompilableException {
        try {
            return RUNTIME.createProgram(ast);
        } catch (CelEvaluationException e) {
            throw new UncompilableException("rule", "program instantiation failed: " + e.getMessage());
        }
    }

    public Rule rule() {
        return rule;
    }

    /** Whether the rule compares with the old value. */
    public boolean usesOldSelf() {
        return usesOldSelf;
    }

    /**
     * Why a value does not satisfy a rule.
     *
     * @param evaluated false if the evaluation has failed
     */
    record Violation(String message, boolean evaluated) {}

    /** Empty if the value satisfies the rule. */
    Optional<Violation> violation(Map<String, Object> variables) {
        try {
            return Boolean.TRUE.equals(program.eval(variables))
                    ? Optional.empty()
                    : Optional.of(new Violation(message(variables), true));
        } catch (CelEvaluationException e) {
            return Optional.of(new Violation(failure(e), false));
        }
    }

    private String message(Map<String, Object> variables) {
        if (message.isPresent()) {
            try {
                String text = String.valueOf(message.get().eval(variables)).strip();
                if (!text.isEmpty() && !text.contains("\n")) {
                    return text;
                }
            } catch (CelEvaluationException _) {
                return otherwise();
            }
        }
        return otherwise();
    }

    private String otherwise() {
        return rule.message().isEmpty() ? "failed rule: " + name() : name();
    }

    private String name() {
        return rule.message().isEmpty() ? rule.rule().strip() : rule.message().strip();
    }

    private String failure(CelEvaluationException e) {
        String text = text(e);
        return text.equals("no such overload")
                ? "'no such overload': call arguments did not match a supported operator, function or macro signature"
                        + " for rule: " + name()
                : text + " evaluating rule: " + name();
    }

    private static String text(CelEvaluationException e) {
        String text = String.valueOf(e.getMessage())
                .replaceFirst("^evaluation error( at [^:]*:[0-9]+)?: ", "")
                .strip();
        if (text.startsWith("Function '") && e.getCause() != null) {
            text = root(e.getCause());
        }
        return switch (e.getErrorCode()) {
            case DIVIDE_BY_ZERO -> "division by zero";
            case NUMERIC_OVERFLOW -> "integer overflow";
            case OVERLOAD_NOT_FOUND -> "no such overload";
            case ATTRIBUTE_NOT_FOUND -> text.startsWith("no such key") ? text : "no such key: " + key(text);
            default ->
                text.replaceFirst("(?i)^index out of bounds: ", "index out of bounds: ")
                        .replaceFirst("^charAt failure: Index out", "index out")
                        .replaceFirst("^substring failure: Range \\[([0-9-]+), .*", "index out of range: $1");
        };
    }

    private static String key(String text) {
        return text.replaceFirst("^[Kk]ey '([^']*)' is not present.*", "$1");
    }

    private static String root(Throwable cause) {
        return cause.getCause() == null ? String.valueOf(cause.getMessage()) : root(cause.getCause());
    }
}
