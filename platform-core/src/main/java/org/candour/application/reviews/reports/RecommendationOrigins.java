package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReportEvent.ReportSectionSaved;

/**
 * Follows each of a report's recommendations back, save by save, to the version that was last
 * signed off. The same words are the same recommendation wherever they are listed. Other words
 * continue what their box held, unless they plainly come from another box. Likeness decides alone
 * where a save does not say which box that was.
 */
final class RecommendationOrigins {
  /**
   * Where a recommendation came from.
   *
   * @param signed the words that it had at the last sign-off
   * @param added whether it was typed into a new box since then
   */
  private record Origin(Optional<String> signed, boolean added) {
    static final Origin ADDED = new Origin(Optional.empty(), true);
    static final Origin UNKNOWN = new Origin(Optional.empty(), false);
  }

  private List<String> listed = List.of();
  private List<Origin> origins = List.of();

  /** Reads a review's saves. The function gives saved words as the report shows them. */
  RecommendationOrigins(String review, List<JournalEntry> journal, UnaryOperator<String> shown) {
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof ReportSectionSaved saved && saved.review().equals(review)) {
        saved.savedRecommendations().ifPresent(items -> follow(saved, items));
      } else if (entry.event() instanceof ReportEvent.ReportSignedOff signed
          && signed.review().equals(review)) {
        origins = listed.stream().map(words -> new Origin(Optional.of(words), false)).toList();
      }
    }
    listed = listed.stream().map(shown).toList();
    origins =
        origins.stream().map(was -> new Origin(was.signed().map(shown), was.added())).toList();
  }

  private void follow(ReportSectionSaved saved, List<Value> items) {
    List<String> later = items.stream().map(Value::displayText).toList();
    List<Optional<Integer>> boxes =
        IntStream.rangeClosed(1, later.size()).mapToObj(saved::earlierBoxOf).toList();
    List<Boolean> added =
        boxes.stream().map(Optional.of(ReportSectionSaved.NEW_BOX)::equals).toList();
    List<Integer> own = boxes.stream().map(box -> box.orElse(0) - 1).toList();
    List<Integer> sources = new ArrayList<>();
    List<Integer> stayed = new ArrayList<>();
    for (int index = 0; index < later.size(); index++) {
      int box = own.get(index);
      int source =
          box >= 0 && box < listed.size()
              ? CorrectedWords.sourceOf(later.get(index), box, listed)
              : -1;
      sources.add(source);
      stayed.add(source == box ? box : -1);
    }
    Map<Integer, Integer> continued = match(listed, later, List.of(stayed, sources, own), added);
    List<Origin> followed = new ArrayList<>();
    for (int index = 0; index < later.size(); index++) {
      Integer from = continued.get(index);
      followed.add(
          from != null ? origins.get(from) : added.get(index) ? Origin.ADDED : Origin.UNKNOWN);
    }
    listed = later;
    origins = followed;
  }

  /** Maps places in the report's list to the places of the adopted words that they continue. */
  Map<Integer, Integer> match(List<String> adopted, List<String> wanted) {
    List<Origin> found =
        wanted.stream()
            .map(listed::indexOf)
            .map(index -> index < 0 ? Origin.UNKNOWN : origins.get(index))
            .toList();
    return match(
        adopted,
        wanted,
        List.of(
            found.stream()
                .map(origin -> origin.signed().map(adopted::indexOf).orElse(-1))
                .toList()),
        found.stream().map(Origin::added).toList());
  }

  /**
   * Maps places in the later list to places in the earlier one.
   *
   * @param known lists of the earlier place of each later item, or -1, with the surest list first
   * @param added whether each later item is known to be new
   */
  private static Map<Integer, Integer> match(
      List<String> earlier, List<String> later, List<List<Integer>> known, List<Boolean> added) {
    Map<Integer, Integer> matched = new HashMap<>();
    List<List<Integer>> clues = new ArrayList<>(known);
    clues.add(0, later.stream().map(earlier::indexOf).toList());
    for (List<Integer> places : clues) {
      for (int to = 0; to < later.size(); to++) {
        int from = places.get(to);
        if (from >= 0 && from < earlier.size() && !matched.containsValue(from)) {
          matched.putIfAbsent(to, from);
        }
      }
    }
    List<Integer> from =
        IntStream.range(0, earlier.size())
            .filter(at -> !matched.containsValue(at))
            .boxed()
            .toList();
    List<Integer> to =
        IntStream.range(0, later.size())
            .filter(at -> !matched.containsKey(at) && !added.get(at))
            .boxed()
            .toList();
    CorrectedWords.match(
            from.stream().map(earlier::get).toList(), to.stream().map(later::get).toList())
        .forEach((late, early) -> matched.put(to.get(late), from.get(early)));
    return matched;
  }
}
