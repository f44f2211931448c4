package org.candour.web.common.sections;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.candour.application.common.sections.Markdown;
import org.candour.application.common.sections.ReportText;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.HashChain;
import org.candour.domain.journal.ReportEvent;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.QuestionControls;

/**
 * What the section editor's boxes hold.
 *
 * @param text Markdown; empty if the form has no such box, or asks for the record's draft instead
 * @param answers Markdown, by question id
 * @param listed the boxes of recommendations; empty if the form has no list
 * @param revision that of the section when the form was opened
 */
public record SectionInput(
    Optional<String> text,
    Map<String, String> answers,
    Optional<List<RecommendationFields.Box>> listed,
    long revision) {

  public static final String TEXT = "text";
  public static final String ANSWER = ReportEvent.ReportSectionSaved.ANSWER;
  static final String EVENTS = ANSWER + ReportBoxIds.EVENTS;
  static final String REVISION = "revision";

  static SectionInput of(FormData data) {
    Map<String, String> answers = new TreeMap<>();
    data.after(ANSWER)
        .forEach(question -> answers.put(question, markdown(data, ANSWER + question)));
    if (data.fields().containsKey(EVENTS)) {
      answers.put(ReportBoxIds.EVENTS, String.join(" ", data.all(EVENTS)).strip());
    }
    boolean hasText = data.fields().containsKey(TEXT) && !data.is("do", "redraft");
    return new SectionInput(
        hasText ? Optional.of(typed(data, TEXT)) : Optional.empty(),
        answers,
        RecommendationFields.typed(data),
        QuestionControls.numberOrZero(data.text(REVISION)));
  }

  /** Returns the recommendations; empty if the form has no list. */
  public Optional<List<String>> recommendations() {
    return listed.map(boxes -> boxes.stream().map(RecommendationFields.Box::words).toList());
  }

  /** Returns, by each recommendation's number, the number that its box has in the saved list. */
  public Map<Integer, Integer> earlierBoxes(List<String> saved) {
    List<RecommendationFields.Box> boxes = listed.orElse(List.of());
    Map<Integer, Integer> earlier = new TreeMap<>();
    for (int index = 0; index < boxes.size(); index++) {
      int number = index + 1;
      boxes.get(index).numberIn(saved).ifPresent(was -> earlier.put(number, was));
    }
    return earlier;
  }

  /** Keeps every tab, since even the first or last may mark an empty cell. */
  static String typed(FormData data, String box) {
    return TextInput.tabulated(data.verbatim(box));
  }

  /** A box that is shown again loses its tabs, so a pasted table is converted first. */
  static FormData converted(FormData data) {
    return changed(data, box -> markdown(data, box));
  }

  /** Escapes the signs that are not the editor's marks, unless the saved boxes had those lines. */
  static FormData withOwnMarks(FormData data, FormData saved) {
    return changed(data, box -> Markdown.fromEditor(data.verbatim(box), saved.verbatim(box)));
  }

  private static FormData changed(FormData data, UnaryOperator<String> textOfBox) {
    FormData changed = data;
    for (String box : data.fields().keySet()) {
      if (box.equals(TEXT) || (box.startsWith(ANSWER) && !box.equals(EVENTS))) {
        changed = changed.with(box, textOfBox.apply(box));
      }
    }
    return changed;
  }

  private static String markdown(FormData data, String box) {
    return ReportText.entered(typed(data, box), ReportText.Format.MARKDOWN).source();
  }

  boolean hasBoxes() {
    return text.isPresent() || !answers.isEmpty() || listed.isPresent();
  }

  String hash() {
    StringBuilder typed = new StringBuilder(ReportText.normalise(text.orElse("")));
    answers.values().forEach(answer -> typed.append('\0').append(answer));
    recommendations().orElse(List.of()).forEach(item -> typed.append('\0').append(item));
    return hashOf(typed.toString());
  }

  static String hashOf(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(HashChain.commitment(new byte[0], bytes));
  }
}
