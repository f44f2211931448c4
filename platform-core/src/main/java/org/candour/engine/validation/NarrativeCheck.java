package org.candour.engine.validation;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.rule.Reason;

/** Checks a free-text answer that the product defines, rather than a framework. */
public final class NarrativeCheck {

  private NarrativeCheck() {}

  public static Optional<Reason> required(
      Map<String, Value> answers, String key, String ifMissing) {
    return answers.get(key) instanceof Value.Text text && !text.text().isBlank()
        ? optional(answers, key)
        : Optional.of(Reason.input(key, ifMissing));
  }

  public static Optional<Reason> optional(Map<String, Value> answers, String key) {
    return answers.get(key) instanceof Value.Text text
            && TextInput.length(text.text()) > FieldKind.LONGEST_NARRATIVE
        ? Optional.of(Reason.input(key, "The text must be 20,000 characters or fewer."))
        : Optional.empty();
  }
}
