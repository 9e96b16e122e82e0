package io.ringsim.cql.syntax;

import io.ringsim.cql.grammar.CqlLexer;
import io.ringsim.cql.grammar.CqlParser;
import io.ringsim.cql.response.StatementBudget;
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

    /** The limit for schema statements, whose checks compare each column with all others and have no deadline. */
    private static final int MAX_SCHEMA_TOKENS = 40_000;

    private static final int TOKEN_BYTES = 300;

    /** The number of tokens that are not charged, so that a node whose memory is full still parses short statements. */
    private static final int FREE_TOKENS = 1_000;

    private CqlStatementParser() {}

    /**
     * Parses one statement, with or without a trailing semicolon.
     *
     * @throws SyntaxError if the text is not a valid statement
     */
    public static Statement parse(String text) {
        return parse(text, new StatementBudget());
    }

    /** Like {@link #parse(String)}, within the budget and the deadline of a request. */
    public static Statement parse(String text, StatementBudget budget) {
        var lexer = new CqlLexer(CharStreams.fromString(text));
        lexer.removeErrorListeners();
        var tokens = new CommonTokenStream(lexer) {
            @Override
            protected int fetch(int count) {
                if (size() > MAX_TOKENS) {
                    throw new SyntaxError("The statement has more than " + MAX_TOKENS
                            + " tokens; use bind markers, or split the statement");
                }
                budget.charge(size() < FREE_TOKENS ? 0 : TOKEN_BYTES, "its tokens");
                return super.fetch(count);
            }

            @Override
            public void consume() {
                budget.checkDeadline(); // the parser's lookahead can visit each token many times
                super.consume();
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
        var statement = root.statement();
        boolean isDataStatement = statement.select() != null || statement.write() != null || statement.batch() != null;
        if (!isDataStatement && tokens.size() > MAX_SCHEMA_TOKENS) {
            throw new SyntaxError("The schema statement has more than " + MAX_SCHEMA_TOKENS + " tokens; split it");
        }
        return new StatementReader().read(statement);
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
