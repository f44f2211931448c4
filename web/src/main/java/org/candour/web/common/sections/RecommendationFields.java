package org.candour.web.common.sections;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SuggestedItems;
import org.candour.domain.journal.ReportEvent;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormView;

/** The section editor's list of recommendations: a box for each, and one in which to add more. */
public record RecommendationFields(List<String> saved) {
  /** The box for new ones. A form without it leaves the list alone. */
  public static final String NEW = "recommendations";

  static final String ITEM = ReportEvent.ReportSectionSaved.RECOMMENDATION;

  /** Any further suggestions share one box. */
  private static final int MOST_BOXES = 50;

  /** Marks a form whose boxes hold suggestions that have not been saved. */
  private static final String UNCONFIRMED = "unconfirmed";

  /** Followed by a box's name, the hidden field that says which saved words it was opened with. */
  private static final String OPENED = "opened-";

  /** What that field holds for a box that the user added. */
  private static final String ADDED = "new";

  /**
   * A box with words in it.
   *
   * @param opened a hash of the saved words that it was opened with, which still finds them if a
   *     colleague has moved them
   */
  public record Box(String words, String opened) {
    /** Returns the number that it has in a saved list; empty if those words are no longer there. */
    Optional<Integer> numberIn(List<String> saved) {
      if (opened.equals(ADDED)) {
        return Optional.of(ReportEvent.ReportSectionSaved.NEW_BOX);
      }
      int index = saved.stream().map(SectionInput::hashOf).toList().indexOf(opened);
      return index < 0 ? Optional.empty() : Optional.of(index + 1);
    }
  }

  /** Returns the list to save. */
  static Optional<List<Box>> typed(FormData data) {
    Stream<Box> added = added(data).stream().map(words -> new Box(words, ADDED));
    return data.fields().containsKey(NEW)
        ? Optional.of(Stream.concat(boxes(data).stream(), added).toList())
        : Optional.empty();
  }

  /** Returns the names of the boxes that a form has, in order. */
  public List<String> names(FormView form) {
    return names(form.data()).toList();
  }

  private static Stream<String> names(FormData data) {
    return Stream.iterate(1, number -> number + 1)
        .map(number -> ITEM + number)
        .takeWhile(data.fields()::containsKey);
  }

  /** Returns the form to show instead of saving, if there is a split for the author to confirm. */
  static Optional<FormData> toConfirm(FormData data) {
    return typed(data)
        .filter(items -> added(data).size() > 1)
        .map(items -> showing(data, items).with(UNCONFIRMED, "yes"));
  }

  FormData withSaved(FormData data) {
    return showing(
        data, saved.stream().map(words -> new Box(words, SectionInput.hashOf(words))).toList());
  }

  /** Keeps the user's own list in a form that shows a colleague's version too. */
  static FormData keeping(FormData sent, FormData form) {
    return typed(sent).map(items -> showing(form, items)).orElse(form);
  }

  private static FormData showing(FormData data, List<Box> items) {
    FormData form = data.with(NEW, "").with(UNCONFIRMED, "");
    form.fields()
        .keySet()
        .removeIf(name -> name.startsWith(ITEM) || name.startsWith(OPENED + ITEM));
    for (int index = 0; index < items.size(); index++) {
      form.fields().putSingle(ITEM + (index + 1), items.get(index).words());
      form.fields().putSingle(OPENED + ITEM + (index + 1), items.get(index).opened());
    }
    return form;
  }

  private static List<Box> boxes(FormData data) {
    return names(data)
        .map(name -> new Box(words(data, name), data.text(OPENED + name)))
        .filter(box -> !box.words().isEmpty())
        .toList();
  }

  private static List<String> added(FormData data) {
    String words = words(data, NEW);
    List<String> items = SuggestedItems.in(words);
    return items.size() > MOST_BOXES
        ? Stream.concat(
                items.stream().limit(MOST_BOXES),
                Stream.of(String.join("\n", items.subList(MOST_BOXES, items.size()))))
            .toList()
        : items;
  }

  private static String words(FormData data, String name) {
    return ReportText.entered(data.verbatim(name), ReportText.Format.PLAIN)
        .asPlain()
        .replace("\t", " | ");
  }
}
