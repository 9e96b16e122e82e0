package io.ringsim.server;

/**
 * A whole HTTP response.
 *
 * @param code the status code
 * @param type the content type
 */
public record HttpPage(int code, String type, String body) {
    /** Returns a response of one line of plain text. */
    static HttpPage text(int code, String line) {
        return new HttpPage(code, "text/plain; charset=utf-8", line + "\n");
    }

    /** Returns a web page with status 200. */
    public static HttpPage html(String body) {
        return new HttpPage(200, "text/html; charset=utf-8", body);
    }
}
