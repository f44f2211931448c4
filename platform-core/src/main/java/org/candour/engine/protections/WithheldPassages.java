package org.candour.engine.protections;

import static org.candour.engine.protections.RestrictedWords.MARKER;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The words behind each marker in the texts that an editor showed, so that saving keeps them. A
 * marker that is sent back is recognised by the text on each side, or else by its order.
 */
final class WithheldPassages {
  /** Fewer characters than this are the same by coincidence. */
  private static final int SHORTEST_CONTEXT = 10;

  private record Marker(String before, String after) {
    /** Returns how much of the text around two markers is the same, or 0 if too little is. */
    int likeness(Marker other) {
      int same = sharedStart(reversed(before), reversed(other.before));
      same += sharedStart(after, other.after);
      return equals(other) ? same + SHORTEST_CONTEXT : same < SHORTEST_CONTEXT ? 0 : same;
    }
  }

  private record Passage(Marker marker, String source, int start, int end) {}

  private record Pair(int marker, int passage, int likeness) {}

  private final List<Passage> passages = new ArrayList<>();
  private final List<String> typed;
  private final List<Marker> markers;
  private final Map<Integer, Integer> passageOf = new HashMap<>();
  private final int likeness;

  /**
   * Compares edited texts with those that they replace.
   *
   * @param hidden what the editor withheld
   */
  WithheldPassages(List<String> stored, RestrictedWords hidden, List<String> typed) {
    this.typed = typed;
    stored.forEach(text -> collect(text, pieces(hidden.withholdFrom(text))));
    markers = typed.stream().flatMap(text -> markers(pieces(text)).stream()).toList();
    likeness = pairByContext();
  }

  private void collect(String text, List<String> pieces) {
    int start = pieces.get(0).length();
    List<Marker> shown = markers(pieces);
    for (int index = 0; index < shown.size(); index++) {
      String after = shown.get(index).after();
      int end =
          index == shown.size() - 1
              ? text.length() - after.length()
              : text.indexOf(after, start + 1);
      passages.add(new Passage(shown.get(index), text, start, end));
      start = end + after.length();
    }
  }

  private int pairByContext() {
    List<Pair> pairs = new ArrayList<>();
    for (int marker = 0; marker < markers.size(); marker++) {
      for (int passage = 0; passage < passages.size(); passage++) {
        int same = markers.get(marker).likeness(passages.get(passage).marker());
        if (same > 0) {
          pairs.add(new Pair(marker, passage, same));
        }
      }
    }
    pairs.sort(Comparator.comparingInt(Pair::likeness).reversed());
    int total = 0;
    for (Pair pair : pairs) {
      if (!passageOf.containsKey(pair.marker()) && !passageOf.containsValue(pair.passage())) {
        passageOf.put(pair.marker(), pair.passage());
        total += pair.likeness();
      }
    }
    return total;
  }

  /** Returns how well the edited texts fit what would have been shown. Higher is better. */
  int fit() {
    return likeness - Math.abs(markers.size() - passages.size());
  }

  /**
   * Returns the edited texts with their words back. Empty if it is unclear which markers were kept,
   * or if an edit would uncover the words behind one.
   *
   * @param protections the sets of words that must each go on withholding what they did
   */
  Optional<List<MaskedEdit.Text>> restored(List<RestrictedWords> protections) {
    List<Passage> spare =
        new ArrayList<>(
            IntStream.range(0, passages.size())
                .filter(index -> !passageOf.containsValue(index))
                .mapToObj(passages::get)
                .toList());
    int unpaired = markers.size() - passageOf.size();
    if (unpaired > 0 && !spare.isEmpty() && unpaired != spare.size()) {
      return Optional.empty();
    }
    List<MaskedEdit.Text> restored = new ArrayList<>();
    int marker = 0;
    for (String edited : typed) {
      List<String> pieces = pieces(edited);
      StringBuilder text = new StringBuilder(pieces.get(0));
      Map<Integer, Passage> placed = new HashMap<>();
      for (String piece : pieces.subList(1, pieces.size())) {
        Integer paired = passageOf.get(marker++);
        if (paired == null && spare.isEmpty()) {
          text.append(MARKER);
        } else {
          Passage passage = paired == null ? spare.remove(0) : passages.get(paired);
          placed.put(text.length(), passage);
          text.append(passage.source(), passage.start(), passage.end());
        }
        text.append(piece);
      }
      if (!protections.stream().allMatch(words -> stayWithheld(placed, text.toString(), words))) {
        return Optional.empty();
      }
      restored.add(new MaskedEdit.Text(text.toString(), blanked(placed, text.toString())));
    }
    return Optional.of(restored);
  }

  private static String blanked(Map<Integer, Passage> placed, String text) {
    char[] characters = text.toCharArray();
    placed.forEach(
        (at, passage) -> Arrays.fill(characters, at, at + passage.end() - passage.start(), ' '));
    return new String(characters);
  }

  private static boolean stayWithheld(
      Map<Integer, Passage> placed, String text, RestrictedWords words) {
    BitSet now = words.withheldIn(text);
    return placed.entrySet().stream()
        .allMatch(
            at -> {
              Passage passage = at.getValue();
              BitSet before = words.withheldIn(passage.source());
              return IntStream.range(passage.start(), passage.end())
                  .filter(before::get)
                  .filter(index -> Character.isLetterOrDigit(passage.source().charAt(index)))
                  .allMatch(index -> now.get(index - passage.start() + at.getKey()));
            });
  }

  private static List<String> pieces(String text) {
    return List.of(text.split(Pattern.quote(MARKER), -1));
  }

  private static List<Marker> markers(List<String> pieces) {
    return IntStream.range(1, pieces.size())
        .mapToObj(index -> new Marker(pieces.get(index - 1), pieces.get(index)))
        .toList();
  }

  private static int sharedStart(String one, String other) {
    int length = 0;
    while (length < Math.min(one.length(), other.length())
        && one.charAt(length) == other.charAt(length)) {
      length++;
    }
    return length;
  }

  private static String reversed(String text) {
    return new StringBuilder(text).reverse().toString();
  }
}
