package org.candour.web.cases;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.protections.PersonWarnings;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * Asks whether a person's address must be hidden. It never shows an earlier answer as selected,
 * because that answer was not given about a new mark or warning.
 *
 * @param name the name of the control
 * @param now what the case already records about the person
 */
public record HideAddressQuestion(String name, PersonWarnings now) {
  /** Asks about someone in a case, or about a new person if the id is not in it. */
  public static HideAddressQuestion about(String member, CaseView view, String name) {
    var addresses = WarnedAddresses.in(Journal.of(view.history()), view.frameworks().meanings());
    return new HideAddressQuestion(name, addresses.of(member));
  }

  public String label() {
    return FamilyFields.HIDE_ADDRESS_FIELD.label();
  }

  public String hint() {
    String effect =
        "Answer this if you add “Do not contact” or a safety warning. Yes hides it from agencies and downloads, with the address of anyone who lives with them";
    if (now.hidesAddress()) {
      return "The address is hidden now. " + effect;
    }
    return now.answer().isPresent() ? "The last answer was no. " + effect : effect;
  }

  public List<Option> options() {
    return List.of(new Option("yes", "Yes"), new Option("no", "No"));
  }

  public Optional<Boolean> answer(FormData data) {
    return data.is(name, "yes") || data.is(name, "no")
        ? Optional.of(data.is(name, "yes"))
        : Optional.empty();
  }

  /** Returns a form's other changes with the answer, if one was given. */
  public Map<String, Value> addTo(Map<String, Value> changes, FormData data) {
    Map<String, Value> all = new HashMap<>(changes);
    answer(data).ifPresent(hide -> all.put(FamilyFields.HIDE_ADDRESS, new Value.YesNo(hide)));
    return all;
  }

  /** Requires the answer if a form's other changes give a mark or warning. */
  public List<FieldError> errors(Map<String, Value> changes, FormData data) {
    return PersonWarnings.needsAnswer(addTo(changes, data)) ? List.of(missing()) : List.of();
  }

  public FieldError missing() {
    return FieldError.input(
        name, "Select yes if anyone would be in danger if this address were known");
  }

  /** Returns the fields without this question, which is not edited as they are. */
  public static List<Field> without(List<Field> fields) {
    return fields.stream().filter(field -> !field.equals(FamilyFields.HIDE_ADDRESS_FIELD)).toList();
  }
}
