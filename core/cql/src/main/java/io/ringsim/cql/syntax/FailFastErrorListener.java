package io.ringsim.cql.syntax;

import org.antlr.v4.runtime.BaseErrorListener;
import org.antlr.v4.runtime.InputMismatchException;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Recognizer;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.IntervalSet;
import org.jspecify.annotations.Nullable;

/** An ANTLR error listener that aborts parsing at the first syntax error, with a message in Cassandra's format. */
final class FailFastErrorListener extends BaseErrorListener {
    private static final int CONTEXT_LENGTH = 20;

    private final String text;

    FailFastErrorListener(String text) {
        this.text = text;
    }

    @Override
    public void syntaxError(
            Recognizer<?, ?> recognizer,
            @Nullable Object offending,
            int line,
            int column,
            String message,
            @Nullable RecognitionException cause) {
        if (!(offending instanceof Token token)) {
            throw new SyntaxError("line " + line + ":" + column + " " + message);
        }
        boolean isEndOfInput = token.getType() == Token.EOF;
        if (!isEndOfInput && isSecret(token)) {
            throw new SyntaxError(
                    "line " + line + ":" + column + " " + describeError(recognizer, cause, CqlSecrets.MASK)
                            + " (the text is hidden because it may contain a password)");
        }
        var offendingText = isEndOfInput ? "<EOF>" : token.getText();
        throw new SyntaxError("line " + line + ":" + column + " " + describeError(recognizer, cause, offendingText)
                + (isEndOfInput ? "" : " (" + snippet(token) + ")"));
    }

    private boolean isSecret(Token token) {
        return text.offsetByCodePoints(0, token.getStopIndex())
                >= CqlSecrets.secretStart(text).orElse(text.length());
    }

    private static String describeError(
            Recognizer<?, ?> recognizer, @Nullable RecognitionException cause, String offendingText) {
        boolean hasExpectedTokens =
                recognizer instanceof Parser && (cause == null || cause instanceof InputMismatchException);
        var expected = hasExpectedTokens ? ((Parser) recognizer).getExpectedTokens() : new IntervalSet();
        return expected.size() == 1
                ? "mismatched input '" + offendingText + "' expecting " + expected.toString(recognizer.getVocabulary())
                : "no viable alternative at input '" + offendingText + "'";
    }

    /** Returns the offending token in square brackets, preceded by some context. */
    private String snippet(Token token) {
        int start = text.offsetByCodePoints(0, token.getStartIndex());
        int end = text.offsetByCodePoints(start, token.getStopIndex() - token.getStartIndex() + 1);
        int from = Math.max(0, start - CONTEXT_LENGTH);
        return (from > 0 ? "..." : "") + text.substring(from, start) + "[" + text.substring(start, end) + "]"
                + (text.substring(end).isBlank() ? "" : "...");
    }
}
