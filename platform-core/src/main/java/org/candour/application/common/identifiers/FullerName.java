package org.candour.application.common.identifiers;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.candour.engine.matching.EverydayWords;
import org.candour.engine.matching.WordIndex.Span;

/**
 * Finds a first name and surname that have more of the same name between them, as in "Tobias James
 * Quarrie", "Tobias J. Quarrie", "Tobias (Toby) Quarrie" or the boxes of a form.
 */
record FullerName(String first, String last) {
  private static final int LONGEST_GAP = 80;
  private static final String CAPITALISED =
      "(?!(?i:and|mrs?|ms|miss|dr)\\b)\\p{Lu}[\\p{L}\\p{M}'’]*+";
  private static final String NICKNAME = "[(\\[\"“‘'][^()\\[\\],;.]{1,30}[)\\]\"”’']";
  private static final String MIDDLE =
      "(?:(?:\\p{Lu}\\.)++|" + CAPITALISED + "|" + NICKNAME + "|de|der|von)";

  private static final Pattern MIDDLE_NAMES =
      Pattern.compile("(?:[ -]" + MIDDLE + "){1,4}[ -]| \\p{L}{2,3}-");

  /** Someone who types no capitals gives no sign of where a name ends, so one word is the limit. */
  private static final Pattern LOWER_CASE = Pattern.compile(" (?!and )\\p{Ll}++ ");

  /** The label of a form's next box, such as "Surname:" or "First name(s)". */
  private static final Pattern LABEL =
      Pattern.compile(
          "(?: "
              + CAPITALISED
              + "){0,2}[ ,;|]++(?i:(?:sur|fore|(?:last|family|first|given) )name)"
              + "(?:s|\\(s\\))?[ :|]++");

  private static final Pattern CAPITAL_FOLLOWS = Pattern.compile(" \\p{Lu}");

  List<Hit> in(IndexedText text) {
    List<Span> firsts = text.words.findWord(first);
    List<Span> lasts = firsts.isEmpty() ? List.of() : text.words.findWord(last);
    if (lasts.isEmpty()) {
      return List.of();
    }
    BiPredicate<Span, Span> inBoxes = (from, to) -> isBetween(LABEL, text.text, from, to);
    List<Hit> hits = new ArrayList<>();
    addPairs(firsts, lasts, inBoxes.or((from, to) -> isOneName(text, from, to)), hits);
    addPairs(lasts, firsts, inBoxes, hits);
    return hits;
  }

  /** Pairs each word of one list with the next word of the other. Both lists are in order. */
  private static void addPairs(
      List<Span> starts, List<Span> ends, BiPredicate<Span, Span> joined, List<Hit> hits) {
    int next = 0;
    for (Span start : starts) {
      while (next < ends.size() && ends.get(next).start() < start.end()) {
        next++;
      }
      if (next < ends.size()
          && ends.get(next).start() - start.end() <= LONGEST_GAP
          && joined.test(start, ends.get(next))) {
        hits.add(new Hit(start.start(), ends.get(next).end(), IdentifierKind.NAME));
      }
    }
  }

  private boolean isOneName(IndexedText indexed, Span from, Span to) {
    String text = indexed.text;
    if (Character.isLowerCase(text.charAt(from.start()))) {
      return !EverydayWords.contains(first)
          && !EverydayWords.contains(last)
          && isBetween(LOWER_CASE, text, from, to);
    }
    // Everyday words may owe their capitals to a title, as in "Will Hill Young Carers come?".
    boolean inTitle =
        EverydayWords.contains(first)
            && EverydayWords.contains(last)
            && CAPITAL_FOLLOWS.matcher(text).region(to.end(), text.length()).lookingAt();
    // A line may break inside a name, but two names on two lines are not one.
    boolean inList =
        text.substring(from.end(), to.start()).strip().contains(" ")
            && indexed.hasBreakBetween(/* start= */ from.end(), /* end= */ to.start());
    return !inTitle
        && !inList
        && !EverydayWords.isUse(last, text, to)
        && isBetween(MIDDLE_NAMES, text, from, to);
  }

  private static boolean isBetween(Pattern gap, String text, Span from, Span to) {
    return gap.matcher(text).region(from.end(), to.start()).matches();
  }
}
