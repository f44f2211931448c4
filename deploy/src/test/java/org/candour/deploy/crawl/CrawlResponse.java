package org.candour.deploy.crawl;

import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An HTTP response received by the crawl, with everything that can be read from it. */
record CrawlResponse(int status, String head, String body) {
  /**
   * Headers that vary between responses and reveal nothing about the request. The last one echoes
   * the browser's token on any page that could have a form.
   */
  private static final Set<String> OF_THE_MOMENT =
      Set.of(
          "date",
          "content-length",
          "transfer-encoding",
          "connection",
          "keep-alive",
          "server",
          "x-request-id",
          "x-candour-form");

  /** The crawl causes many refusals, so the refusal log differs each time it is read. */
  private static final Pattern REFUSED =
      Pattern.compile("of [0-9,]+(?=</p>)|<tbody.*?</tbody>", Pattern.DOTALL);

  private static final Pattern MOMENT =
      Pattern.compile("\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}(:[\\d.]+)?Z");

  /** A refusal can quote the current time, which may pass a minute between two requests. */
  private static final Pattern TIME_OF_DAY =
      Pattern.compile("(?<=\\d{4} at )(\\d{1,2}(:\\d{2})?[ap]m|midday)");

  private static final Pattern PRACTICE_CLOCK =
      Pattern.compile("(Nothing here is real[.] It is )[^.]+");

  private static final Pattern KEY =
      Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}");

  /** The session expiry, which every request extends. */
  private static final Pattern ENDS =
      Pattern.compile("data-left=\"\\d+\"|signed out at [\\d:apm]+");

  /** The request id, which identifies a request in the log. */
  private static final Pattern REFERENCE = Pattern.compile("Reference: [2-9a-z]{8}\\.");

  /** The sample seed, which the form generates afresh each time. */
  private static final Pattern SEED = Pattern.compile("(id=\"seed\"[^>]{0,99}value=\")\\d{8}");

  /** The random half of a draft's id, which tells one browser window from another. */
  private static final Pattern WINDOW =
      Pattern.compile("(name=\"draft-state\" value=\"d-[0-9a-f]{12})[0-9a-f]{12}");

  /** The hash of a dry-run policy text, which differs for each word inserted into it. */
  private static final Pattern TRIED =
      Pattern.compile("(\\{\"state\":\"[a-z]{1,9}\",\"sha256\":\")[0-9a-f]{64}");

  /** A form's own query in Base64, which can hold a freshly generated key. */
  private static final Pattern FORM_QUERY =
      Pattern.compile("(?<=name=\"as-shown\" value=\")v([\\w-]*)(?=\\.)");

  static CrawlResponse of(HttpResponse<String> answer) {
    TreeMap<String, String> head = new TreeMap<>();
    answer
        .headers()
        .map()
        .forEach(
            (name, values) -> {
              if (!OF_THE_MOMENT.contains(name.toLowerCase(Locale.ROOT))) {
                head.put(name.toLowerCase(Locale.ROOT), String.join(" | ", values));
              }
            });
    return new CrawlResponse(answer.statusCode(), head.toString(), answer.body());
  }

  /** Whether the two differ in nothing but timestamps and freshly generated form keys. */
  boolean isLike(CrawlResponse other) {
    return equals(other) || normalised().equals(other.normalised());
  }

  /** Returns the response without its timestamps and freshly generated form keys. */
  CrawlResponse normalised() {
    String text =
        status == 422
            ? TIME_OF_DAY.matcher(body).replaceAll("a time")
            : PRACTICE_CLOCK.matcher(body).replaceAll("$1a time");
    return new CrawlResponse(status, normalised(head), normalised(text));
  }

  private static String normalised(String text) {
    String anyWindow =
        WINDOW
            .matcher(text.replaceAll("(/refer/[^/]+/)[a-z0-9]{26}", "$1a-draft"))
            .replaceAll("$1a window");
    String decoded = FORM_QUERY.matcher(anyWindow).replaceAll(CrawlResponse::decodedQuery);
    String named = MOMENT.matcher(KEY.matcher(decoded).replaceAll("a key")).replaceAll("a moment");
    String unended = ENDS.matcher(named).replaceAll("the end of the session");
    String unnamed = REFERENCE.matcher(unended).replaceAll("a reference");
    String seeded =
        TRIED.matcher(SEED.matcher(unnamed).replaceAll("$1a seed")).replaceAll("$1a hash");
    return seeded.contains(">Refused actions</h1>")
        ? REFUSED.matcher(seeded).replaceAll("of all that was refused")
        : seeded;
  }

  private static String decodedQuery(MatchResult query) {
    byte[] decoded = Base64.getUrlDecoder().decode(query.group(1));
    return Matcher.quoteReplacement("?" + new String(decoded, StandardCharsets.US_ASCII));
  }

  boolean isSuccessful() {
    return status < 400;
  }

  /**
   * Returns the response as it would be if another word had been sent. Short words are matched only
   * as whole values in markup.
   */
  CrawlResponse substituting(String instead, String sent) {
    if (sent.length() >= 8) {
      return new CrawlResponse(status, head.replace(sent, instead), body.replace(sent, instead));
    }
    String replaced = body;
    for (String around : List.of("“”", "\"\"", "-\"", "=\"", "=&", "><")) {
      char first = around.charAt(0);
      char last = around.charAt(1);
      replaced = replaced.replace(first + sent + last, first + instead + last);
    }
    String segment = "/" + Pattern.quote(sent) + "(?![\\w-])";
    return new CrawlResponse(status, head.replaceAll(segment, "/" + instead), replaced);
  }

  /** Describes the first difference from another response, with context. */
  String diff(CrawlResponse other) {
    String thisText = normalised().plain();
    String two = other.normalised().plain();
    int same = 0;
    while (same < Math.min(thisText.length(), two.length())
        && thisText.charAt(same) == two.charAt(same)) {
      same++;
    }
    return "  …" + around(thisText, same) + "\n  but …" + around(two, same);
  }

  private static String around(String text, int place) {
    return text.substring(Math.max(0, place - 80), Math.min(text.length(), place + 160));
  }

  private String plain() {
    return status + " " + head + " " + body.replaceAll("\\s+", " ");
  }

  boolean contains(String text) {
    return body.contains(text) || head.contains(text);
  }

  @Override
  public String toString() {
    String plain = plain();
    return plain.substring(0, Math.min(1_000, plain.length()));
  }
}
