package io.operatorlib.testing.contract;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A file of the contract: test cases that run one after another in a namespace of their own.
 *
 * <p>{@code == sentence} begins a case. A step has a line {@code METHOD path?query}, the lines of the request body, a line
 * {@code -> code}, and a line with the recorded response body. {@code AWAIT path} repeats the request until the status is 200.
 * {@code WATCH path?query} records the events that arrive immediately. Lines that begin with {@code #} are comments.
 *
 * @param name the name of the file
 */
record Script(String name, List<Case> cases) {

    /** A test case: a statement about Kubernetes, and the requests that prove it. */
    record Case(String sentence, List<Step> steps) {}

    /**
     * A request with its recorded response.
     *
     * @param method the HTTP method, with the kind of a patch in parentheses; or {@code AWAIT} or {@code WATCH}
     * @param code the HTTP status; empty if no response is recorded
     * @param answer the body as one line of JSON; for a watch a line for each event
     */
    record Step(String method, String target, String body, Optional<Integer> code, List<String> answer) {
        /** This request with another response. */
        Step answered(int newCode, List<String> newAnswer) {
            return new Step(method, target, body, Optional.of(newCode), newAnswer);
        }
    }

    /** Parses the lines of a file. */
    static Script parse(String name, List<String> lines) {
        var cases = new ArrayList<Case>();
        var steps = new ArrayList<Step>();
        String sentence = "";
        int i = 0;
        while (i < lines.size()) {
            String line = lines.get(i++);
            if (line.startsWith("== ")) {
                add(cases, sentence, steps);
                sentence = line.substring(3);
            } else if (!line.isBlank() && !line.startsWith("#")) {
                int end = i;
                while (end < lines.size() && !begins(lines.get(end))) {
                    end++;
                }
                steps.add(step(line, lines.subList(i, end)));
                i = end;
            }
        }
        add(cases, sentence, steps);
        return new Script(name, List.copyOf(cases));
    }

    private static void add(List<Case> cases, String sentence, List<Step> steps) {
        if (!steps.isEmpty()) {
            cases.add(new Case(sentence, List.copyOf(steps)));
            steps.clear();
        }
    }

    private static boolean begins(String line) {
        return line.startsWith("== ") || line.matches("(GET|POST|PUT|DELETE|AWAIT|WATCH|PATCH\\([a-z]+\\)) .*");
    }

    private static Step step(String head, List<String> rest) {
        int space = head.indexOf(' ');
        var body = new StringBuilder();
        Optional<Integer> code = Optional.empty();
        var answer = new ArrayList<String>();
        for (String line : rest) {
            if (line.startsWith("-> ")) {
                code = Optional.of(Integer.valueOf(line.substring(3).strip()));
            } else if (code.isPresent() && !line.isBlank()) {
                answer.add(line.strip());
            } else if (!line.isBlank() && !line.startsWith("#")) {
                body.append(line.strip());
            }
        }
        return new Step(head.substring(0, space), head.substring(space + 1).strip(), body.toString(), code, answer);
    }

    /** This script with the given cases in place of those that have the same sentences. */
    Script replaceCases(List<Case> others) {
        var replaced = new ArrayList<>(cases);
        others.forEach(other -> replaced.replaceAll(one -> one.sentence().equals(other.sentence()) ? other : one));
        return new Script(name, List.copyOf(replaced));
    }

    /** The text of the file. */
    String text() {
        var text = new StringBuilder();
        for (Case one : cases) {
            text.append("== ").append(one.sentence()).append('\n');
            for (Step step : one.steps()) {
                text.append(step.method()).append(' ').append(step.target()).append('\n');
                if (!step.body().isEmpty()) {
                    text.append(step.body()).append('\n');
                }
                step.code().ifPresent(code -> text.append("-> ").append(code).append('\n'));
                step.answer().forEach(line -> text.append(line).append('\n'));
            }
            text.append('\n');
        }
        return text.toString();
    }
}
