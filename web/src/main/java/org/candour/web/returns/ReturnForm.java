package org.candour.web.returns;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.casework.returns.ReturnView;
import org.candour.casework.returns.ReturnView.Saved;
import org.candour.criteria.Value;
import org.candour.form.Ask;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.form.Option;
import org.candour.rule.Reason;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormAnswers;
import org.candour.web.form.Revision;
import org.candour.web.form.Shown;
import org.candour.web.form.Submitted;

/** The return of an agency as a form: what is saved stands in it, and only changes are written. */
record ReturnForm(ReturnView view, Submitted said) {
  static final String OPTION = "option";
  static final String MANAGER = "manager";
  static final String REASON = "reason";

  /** Those that stand in the form; a chronology has pages of its own. */
  List<Field> fields() {
    return view.asks().stream()
        .map(Ask::field)
        .filter(field -> field.kind() != FieldKind.CHRONOLOGY)
        .toList();
  }

  Revision revision() {
    return new Revision(FormAnswers.ANSWER, fields(), view.answers(), said);
  }

  /** The answers that are sent with this form; the others say it all by themselves. */
  List<Option> options() {
    return view.duty().answers().stream().filter(o -> !atOnce(o)).toList();
  }

  /** Whether this answer is one press: it says it all, and nobody has to agree first. */
  boolean atOnce(Option answer) {
    return !view.duty().agreedFirst() && view.duty().saysItAll(answer.id());
  }

  /** The one that is sent: what was chosen, or the only one there is. */
  Optional<String> option() {
    return options().size() == 1
        ? Optional.of(options().get(0).id())
        : options().stream()
            .map(Option::id)
            .filter(
                o ->
                    said.is(OPTION, o)
                        || (said.text(OPTION).isEmpty()
                            && view.word()
                                .flatMap(ReturnView.Word::answer)
                                .filter(o::equals)
                                .isPresent()))
            .findFirst();
  }

  /** What a colleague changed in the same place while this form was open. */
  List<FieldError> overtaken() {
    return revision()
        .overtaken(
            field ->
                view.saved().stream()
                    .filter(saved -> saved.field().equals(field.id()))
                    .map(Saved::by)
                    .findFirst()
                    .orElse("A colleague"));
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>(overtaken());
    wrong.addAll(
        FormAnswers.read(FormAnswers.ANSWER, revision().touched(), said).wrong().stream()
            .filter(one -> FieldError.with(one.control(), wrong).isEmpty())
            .toList());
    return wrong;
  }

  /** Nobody sends for their agency what they have not seen. */
  boolean seenAll() {
    String chronology = said.text(ChronologyRows.SEEN);
    boolean there = chronology.isEmpty() || chronology.equals(ChronologyRows.seen(view));
    return there
        && Shown.in(said).map(then -> then.equals(Shown.of(fields(), view.answers()))).orElse(true);
  }

  /** What was changed; an answer that was taken out is a text that says nothing. */
  private Map<String, Value> changes() {
    Map<String, Value> changes = new HashMap<>(revision().changes());
    revision().cleared().stream()
        .filter(view.answers()::containsKey)
        .forEach(field -> changes.put(field, new Value.Text("")));
    return changes;
  }

  /** To save what was changed; empty where nothing was. */
  Optional<Command.OnReturn> save() {
    Map<String, Value> changes = changes();
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Command.SaveReturn(
                view.at().review(), view.at().step(), view.at().agency(), changes, view.seen()));
  }

  /** To send all of it. */
  Command.OnReturn send() {
    return answer(option(), toSend());
  }

  /**
   * Whether it would say that there is something to tell, and tell nothing. Where an answer is
   * compulsory, that question says so itself.
   */
  boolean tellsNothing() {
    return options().size() == 1
        && view.duty().answers().stream().anyMatch(this::atOnce)
        && !view.asks().isEmpty()
        && view.asks().stream().allMatch(ask -> ask.rule().isEmpty())
        && toSend().values().stream().allMatch(ReturnForm::blank);
  }

  private static boolean blank(Value value) {
    return (value.open() instanceof Value.Text text && text.text().isBlank())
        || (value.open() instanceof Value.Rows rows && rows.rows().isEmpty());
  }

  /** Only what belongs to the chosen answer goes. */
  private Map<String, Value> toSend() {
    Map<String, Value> all = new HashMap<>(view.answers());
    all.putAll(changes());
    String chosen = option().orElse("");
    all.entrySet()
        .removeIf(
            one ->
                one.getValue().equals(new Value.Text(""))
                    || view.asks().stream()
                        .noneMatch(
                            ask ->
                                ask.field().id().equals(one.getKey())
                                    && (ask.onlyFor().isEmpty()
                                        || ask.onlyFor().contains(chosen))));
    return all;
  }

  /** To ask a colleague to agree, once what was changed is saved. */
  Optional<Command.OnReturn> ask() {
    return said.person(MANAGER)
        .map(
            manager ->
                new Command.AskForWord(
                    view.at().review(),
                    view.at().step(),
                    view.at().agency(),
                    manager,
                    option(),
                    view.seen()));
  }

  /** To hand it back to whoever wrote it. */
  Command.OnReturn handBack() {
    return new Command.HandBackReturn(
        view.at().review(), view.at().step(), view.at().agency(), said.text(REASON));
  }

  /** To give an answer that says it all. */
  Command.OnReturn answer(Optional<String> option, Map<String, Value> answers) {
    return new Command.SendReturn(
        view.at().review(), view.at().step(), view.at().agency(), option, answers, view.seen());
  }

  /** A reason from the engine at the field it speaks of. */
  FieldError wrong(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason,
        view.asks().stream().anyMatch(ask -> ask.field().id().equals(field))
            ? FormAnswers.ANSWER + field
            : field.equals("answer") && options().size() > 1
                ? OPTION
                : field.equals(MANAGER) || field.equals(REASON) ? field : "");
  }
}
