package io.ringsim.cql.syntax;

import io.ringsim.cql.grammar.CqlLexer;
import io.ringsim.cql.grammar.CqlParser;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.DefaultErrorStrategy;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.ParseCancellationException;
import org.antlr.v4.runtime.tree.ParseTree;

/** Parses the text of a CQL statement into a syntax tree. */
public final class CqlStatementParser {
    private static final String TOO_DEEP = "The statement is nested too deeply";

    /**
     * The maximum depth of the parse tree. Statements are planned and evaluated recursively, so this limit prevents
     * stack overflows.
     */
    private static final int MAX_DEPTH = 200;

    /** The maximum number of tokens in a statement. A token and its part of the parse tree use about 300 bytes of heap. */
    private static final int MAX_TOKENS = 200_000;

    private CqlStatementParser() {}

    /**
     * Parses one statement, with or without a trailing semicolon.
     *
     * @throws SyntaxError if the text is not a valid statement
     */
    public static Statement parse(String text) {
        var lexer = new CqlLexer(CharStreams.fromString(text));
        lexer.removeErrorListeners();
        var tokens = new CommonTokenStream(lexer) {
            @Override
            protected int fetch(int count) {
                if (size() > MAX_TOKENS) {
                    throw new SyntaxError("The statement has more than " + MAX_TOKENS
                            + " tokens; use bind markers, or split the statement");
                }
                return super.fetch(count);
            }
        };
        var parser = new CqlParser(tokens);
        parser.removeErrorListeners();
        CqlParser.RootContext root;
        try {
            root = parseRoot(parser, text);
        } catch (StackOverflowError e) {
            throw new SyntaxError(TOO_DEEP, e);
        }
        checkDepth(root, /* depth= */ 0);
        return new StatementReader().read(root.statement());
    }

    private static void checkDepth(ParseTree tree, int depth) {
        if (depth > MAX_DEPTH) {
            throw new SyntaxError(TOO_DEEP);
        }
        for (int i = 0; i < tree.getChildCount(); i++) {
            checkDepth(tree.getChild(i), depth + 1);
        }
    }

    /** Parses a type name in the format that {@code io.ringsim.cql.type.CqlType} prints. */
    public static TypeName parseType(String text) {
        var parser = new CqlParser(new CommonTokenStream(new CqlLexer(CharStreams.fromString(text))));
        parser.setErrorHandler(new BailErrorStrategy());
        return NameReader.read(parser.type());
    }

    /**
     * Parses in two stages. The fast SLL mode can reject valid input, so a failure is retried in full LL mode, which
     * also produces the error message.
     */
    private static CqlParser.RootContext parseRoot(CqlParser parser, String text) {
        try {
            parser.getInterpreter().setPredictionMode(PredictionMode.SLL);
            parser.setErrorHandler(new BailErrorStrategy());
            return parser.root();
        } catch (ParseCancellationException e) {
            parser.reset();
            parser.getInterpreter().setPredictionMode(PredictionMode.LL);
            parser.setErrorHandler(new DefaultErrorStrategy());
            parser.addErrorListener(new FailFastErrorListener(text));
            return parser.root();
        }
    }
}
