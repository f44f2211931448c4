package org.candour.application.common.store.files;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.document.ControlCharacters;
import org.candour.document.read.inspect.InspectedText;
import org.candour.document.read.inspect.TextBlock;
import org.candour.document.read.inspect.TextLocation;

/**
 * The text of a file as the index holds it. Either part may be hidden from someone who opens the
 * file, so it is searched but never quoted.
 *
 * @param onPages the text of its pages, sheets or slides, which is empty for a scan
 * @param elsewhere its comments, deleted text, properties and other data
 */
public record FileText(String onPages, String elsewhere) {
  private static final int MAX_CHARACTERS = 1_000_000;

  /** No text contains it, including one that an earlier release stored in a single part. */
  private static final String SEPARATOR = "\f";

  private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
  private static final Set<TextLocation> ON_PAGES =
      EnumSet.of(
          TextLocation.BODY,
          TextLocation.HEADER,
          TextLocation.FOOTER,
          TextLocation.FOOTNOTE,
          TextLocation.TEXT_BOX);

  /** Leaves out markup, because every file of the same format would match it. */
  public static FileText of(InspectedText stored) {
    Map<Boolean, List<TextBlock>> blocks =
        stored.blocks().stream()
            .filter(block -> !block.markup())
            .collect(Collectors.partitioningBy(FileText::hasWordsOnPage));
    String onPages = join(blocks.getOrDefault(true, List.of()), MAX_CHARACTERS);
    return new FileText(
        onPages, join(blocks.getOrDefault(false, List.of()), MAX_CHARACTERS - onPages.length()));
  }

  private static boolean hasWordsOnPage(TextBlock block) {
    return block.spans().stream().anyMatch(span -> ON_PAGES.contains(span.location()))
        && block.text().codePoints().anyMatch(Character::isLetter);
  }

  private static String join(List<TextBlock> blocks, int maximum) {
    String raw = blocks.stream().map(TextBlock::text).collect(Collectors.joining("\n"));
    String text =
        ControlCharacters.toWhitespace(
            ControlCharacters.withoutOptionalHyphens(INVISIBLE.matcher(raw).replaceAll("")));
    return text.substring(0, Math.min(text.length(), maximum));
  }

  /** Reverses {@link #joined}. */
  public static FileText parse(String joined) {
    int end = joined.indexOf(SEPARATOR);
    return end < 0
        ? new FileText(joined, "")
        : new FileText(joined.substring(0, end), joined.substring(end + 1));
  }

  /** Whether it fills the index, so that the file may have more. */
  public boolean isCutOff() {
    return onPages.length() + elsewhere.length() >= MAX_CHARACTERS;
  }

  /** Returns both parts as one text, with white space between them. */
  public String joined() {
    return onPages + SEPARATOR + elsewhere;
  }
}
