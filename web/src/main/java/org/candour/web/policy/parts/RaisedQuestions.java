package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;

/**
 * Identifies the questions that one save raised, in a URL or a form.
 *
 * @param detached the path of each section that got its own rule, by the shared rule's id
 * @param next where the author was going
 */
record RaisedQuestions(int revision, Map<String, String> detached, String next) {

  /** Reads the parameters. A destination outside the draft's own pages is ignored. */
  static RaisedQuestions of(OpenDraft draft, FormData sent) {
    Map<String, String> detached = new LinkedHashMap<>();
    List<String> rules = sent.all("shared");
    List<String> places = sent.all("place");
    for (int i = 0; i < Math.min(rules.size(), places.size()); i++) {
      detached.put(rules.get(i), places.get(i));
    }
    String saved = sent.text("saved");
    String next = sent.text("next");
    boolean own =
        next.startsWith(draft.url())
            && next.matches("([\\w/?&=.~+*:,-]|%\\p{XDigit}{2})*+(#[\\w.-]*)?")
            && !next.contains("..");
    int newest = draft.newestRevision();
    return new RaisedQuestions(
        saved.matches("[0-9]{1,6}") ? Math.min(Integer.parseInt(saved), newest) : newest,
        detached,
        own ? next : draft.url());
  }

  List<FormData.HiddenField> fields() {
    List<FormData.HiddenField> fields =
        new ArrayList<>(List.of(new FormData.HiddenField("saved", Integer.toString(revision))));
    detached.forEach(
        (rule, at) ->
            fields.addAll(
                List.of(
                    new FormData.HiddenField("shared", rule),
                    new FormData.HiddenField("place", at))));
    fields.add(new FormData.HiddenField("next", next));
    return fields;
  }

  String url(OpenDraft draft) {
    return fields().stream()
        .map(field -> field.name() + "=" + Urls.encode(field.value()))
        .collect(Collectors.joining("&", draft.url() + "/questions?", ""));
  }
}
