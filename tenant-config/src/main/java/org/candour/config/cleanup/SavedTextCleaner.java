package org.candour.config.cleanup;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.error.NonTextFormat;
import org.candour.config.error.SourceLocation;
import org.candour.config.yaml.LineIndex;

/**
 * Recovers the intended text from a saved or pasted file. Repairs that could affect the meaning
 * produce warnings.
 */
public final class SavedTextCleaner {
  /** Matches the Markdown code fence around text copied from a chat. */
  private static final Pattern FENCE = Pattern.compile("\\A\\s*```\\w*(?=[\r\n])|[\r\n]```\\s*\\z");

  /** Matches the quotation prefix on each line of an email reply. */
  private static final Pattern QUOTED = Pattern.compile("(?m)^> ?");

  private static final Pattern UNQUOTED = Pattern.compile("(?m)^[^>\\s]");
  private static final Pattern KEY_AND_TEXT =
      Pattern.compile(
          "( *+(?:- ++)*+\\p{Alnum}[^:\"'{}\\[\\]#]{0,60}: ++)([\\p{L}\\p{N}(“‘].*?)(?: ++#.*)?");
  private static final Pattern COLON = Pattern.compile(".*:(?: .*)?");
  private static final Pattern JOINED =
      Pattern.compile("(?m)^( *+(?:- ++)*+\\p{Alpha}[\\p{Alnum} -]{0,60}:)(?=[^\\s/:])");

  private SavedTextCleaner() {}

  /** Decodes and cleans the text. If it is not text, reports an error and returns empty. */
  public static Optional<String> of(byte[] saved, ErrorCollector errors) {
    return new CharsetDetectingDecoder(saved)
        .decode(errors)
        .map(text -> text.contains("```") ? FENCE.matcher(text).replaceAll("") : text)
        .map(text -> UNQUOTED.matcher(text).find() ? text : QUOTED.matcher(text).replaceAll(""))
        .map(text -> MojibakeRepair.repair(text, errors))
        .map(StructuralCharacterNormaliser::normalise)
        .map(SmartQuoteNormaliser::straighten);
  }

  /** Returns the file's format if it is not plain text; empty if it may be. */
  public static Optional<NonTextFormat> detectNonTextFormat(byte[] saved) {
    return NonTextFormatDetector.detect(saved);
  }

  /** Decodes the bytes in their detected encoding, without any repairs. */
  public static Optional<String> decode(byte[] saved, ErrorCollector errors) {
    return new CharsetDetectingDecoder(saved).decode(errors);
  }

  /** Rejoins lines wrapped by a mail client; empty if there are none. */
  public static Optional<String> rejoinWrappedLines(String text, ErrorCollector errors) {
    return MailWrapRepair.repair(text, errors);
  }

  /** Returns whether the text has lost its indentation, and reports an error if so. */
  public static boolean hasLostIndentation(String text, ErrorCollector errors) {
    return LostIndentationDetector.isLost(text, errors);
  }

  /** Adds the missing space after each key's colon; empty if none is missing. */
  public static Optional<String> addMissingSpaces(String text) {
    return Optional.of(JOINED.matcher(text).replaceAll("$1 "))
        .filter(repaired -> !repaired.equals(text));
  }

  /** Quotes the value on the given line and adds a warning; empty if the value has no colon. */
  public static Optional<String> quoteValue(String text, int number, ErrorCollector errors) {
    LineIndex lines = new LineIndex(text);
    String line = lines.line(number);
    Matcher matcher = KEY_AND_TEXT.matcher(line);
    if (!matcher.matches() || !COLON.matcher(matcher.group(2)).matches()) {
      return Optional.empty();
    }
    String value = matcher.group(2).stripTrailing();
    int from = lines.offset(new SourceLocation("", number, 1)) + matcher.start(2);
    SourceLocation location =
        new SourceLocation("", number, line.codePointCount(0, matcher.start(2)) + 1);
    errors.add(location, Kind.COLON_TAKEN, value);
    String quoted = "'" + value.replace("'", "''") + "'";
    return Optional.of(text.substring(0, from) + quoted + text.substring(from + value.length()));
  }
}
