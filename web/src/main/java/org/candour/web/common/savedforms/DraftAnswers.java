package org.candour.web.common.savedforms;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.application.people.auth.SavedForm;
import org.candour.web.common.form.FormBaseline;

/**
 * The answers that a draft holds: only those that its author changed. All others follow the record,
 * so restoring a draft never undoes a colleague's work.
 *
 * @param baseline what the form showed for the changed questions
 */
record DraftAnswers(FormBaseline baseline, Map<String, List<String>> fields) {

  static final Set<String> PAGE_STATE =
      Set.of(
          DraftToken.FIELD,
          FormBaseline.FIELD,
          FormDrafts.SAVE_BUTTON,
          RawPostedForm.TOKEN,
          RawPostedForm.TITLE,
          "sure",
          "meant",
          "key",
          "seen",
          "shown",
          "stage",
          "basis-inferred");

  static DraftAnswers changedIn(Map<String, List<String>> sent, FormBaseline shown) {
    FormBaseline changed = shown.changedIn(sent);
    Map<String, List<String>> fields = new LinkedHashMap<>(sent);
    fields.keySet().removeAll(PAGE_STATE);
    fields.keySet().removeIf(field -> shown.asks(field) && !changed.asks(field));
    return new DraftAnswers(changed, fields);
  }

  static DraftAnswers of(SavedForm draft) {
    Map<String, List<String>> fields = new LinkedHashMap<>(draft.fields());
    fields.remove(FormBaseline.FIELD);
    FormBaseline baseline =
        draft.fields().getOrDefault(FormBaseline.FIELD, List.of()).stream()
            .findFirst()
            .flatMap(FormBaseline::parse)
            .orElse(FormBaseline.UNKNOWN);
    return new DraftAnswers(baseline, fields);
  }

  Map<String, List<String>> toStore() {
    Map<String, List<String>> stored = new LinkedHashMap<>(fields);
    stored.put(FormBaseline.FIELD, List.of(baseline.serialise()));
    return stored;
  }

  boolean isEmpty() {
    return baseline.marks().isEmpty() && FormInputRestorer.freeTexts(fields).isEmpty();
  }

  /** Returns what was typed in the fields that are not among these. */
  List<String> textsOutside(Set<String> present) {
    List<String> texts = new ArrayList<>();
    fields.forEach(
        (field, values) -> {
          if (!present.contains(field)) {
            // A field outside the baseline may have been hidden, so only its prose counts.
            texts.addAll(
                baseline.asks(field) ? values : FormInputRestorer.freeTexts(Map.of(field, values)));
          }
        });
    return texts.stream().map(String::strip).filter(text -> !text.isEmpty()).toList();
  }
}
