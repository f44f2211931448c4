package org.candour.web.cases;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormMerge;
import org.candour.web.common.form.Question;

/**
 * A short form whose answers make one command on a case. Each field's id is also the name that the
 * engine gives it in a refusal.
 *
 * @param notes paragraphs shown above the form
 * @param stored the current answers, if the form edits them. Only changes are then submitted
 * @param dated whether the user can say that it happened earlier
 */
public record CommandForm(
    String heading,
    List<String> notes,
    List<Field> fields,
    Set<String> required,
    Optional<Map<String, Value>> stored,
    boolean dated,
    Function<Answers, CaseCommand> command) {

  /** The validated answers. */
  public record Answers(Map<String, Value> values) {
    public Optional<String> optional(String id) {
      return Optional.ofNullable(values.get(id)).map(Value::displayText);
    }

    public String text(String id) {
      return optional(id).orElse("");
    }

    public Optional<LocalDate> day(String id) {
      return Optional.ofNullable(values.get(id)).flatMap(Value::moment).map(EventTime::day);
    }
  }

  /** Creates a field. An empty hint is omitted. */
  public static Field field(String id, String label, String hint, FieldKind kind) {
    return new Field(
        id, label, Optional.of(hint).filter(text -> !text.isEmpty()), kind, List.of(), true);
  }

  public static Field choice(String id, String label, List<Option> options) {
    return new Field(id, label, Optional.empty(), FieldKind.CHOICE, options, true);
  }

  private Optional<FormMerge> merge(FormData sent) {
    return stored.map(values -> new FormMerge("", fields, values, sent));
  }

  public List<FieldError> errors(FormData sent) {
    FormAnswers read = FormAnswers.read("", fields, sent);
    List<FieldError> errors = new ArrayList<>(read.errors());
    for (Field field : fields) {
      Value value = read.values().get(field.id());
      if (value instanceof Value.Partly) {
        errors.add(FieldError.input(field.id(), "Enter the day, month and year"));
      } else if (required.contains(field.id())
          && (value == null || value instanceof Value.NotKnown)
          && FieldError.messageFor(field.id(), errors).isEmpty()) {
        errors.add(
            FieldError.input(
                field.id(),
                (field.kind() == FieldKind.CHOICE ? "Select" : "Enter")
                    + " an answer for “"
                    + field.label()
                    + "”"));
      }
    }
    merge(sent).ifPresent(merge -> errors.addAll(merge.conflicts(field -> "A colleague")));
    errors.addAll(CommandOptionFields.validate(sent));
    return errors;
  }

  /** Returns the command, or empty if the form changes nothing. Call it only without errors. */
  public Optional<CaseCommand> toCommand(FormData sent) {
    Map<String, Value> values =
        new HashMap<>(
            merge(sent)
                .map(FormMerge::changes)
                .orElseGet(() -> FormAnswers.read("", fields, sent).values()));
    merge(sent)
        .ifPresent(merge -> merge.cleared().forEach(id -> values.put(id, new Value.NotKnown())));
    return values.isEmpty() ? Optional.empty() : Optional.of(command.apply(new Answers(values)));
  }

  FieldError error(Reason reason) {
    return FieldError.of(
        reason,
        reason
            .field()
            .filter(
                id ->
                    (dated && id.equals("happened"))
                        || fields.stream().anyMatch(field -> field.id().equals(id)))
            .orElse(""));
  }

  /**
   * Builds the page.
   *
   * @param back where Cancel leads
   */
  public CommandFormPage page(
      CaseView view, String action, String back, FormData sent, List<FieldError> errors) {
    FormData shown = merge(sent).map(FormMerge::forRedisplay).orElse(sent);
    List<Question> questions = new ArrayList<>();
    for (Field field : fields) {
      Question question = Question.of(field.id(), field, Optional.empty(), false, shown, errors);
      questions.add(required.contains(field.id()) ? question.asRequired() : question);
    }
    return new CommandFormPage(
        CaseHeader.name(view),
        heading,
        notes,
        action,
        back,
        questions,
        dated,
        CommandOptionFields.of(sent, errors.stream().anyMatch(FieldError::overridable), "", errors),
        merge(sent).map(FormMerge::shown).orElse(""),
        ErrorSummary.of(errors));
  }
}
