package org.candour.config.cleanup;

import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.NonTextFormat;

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

  /** Quotes the value on the given line, if an unquoted colon is the problem there. */
  public static Optional<String> quoteValue(String text, int line, ErrorCollector errors) {
    return ColonRepair.quoteValue(text, line, errors);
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
    return ColonRepair.addMissingSpaces(text);
  }
}
