package org.candour.web.people;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.body.appointment.Holding;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.engine.people.InvitedPerson;
import org.candour.form.Field;
import org.candour.framework.Framework;
import org.candour.journal.Basis;
import org.candour.rule.Reason;
import org.candour.rule.Sentence;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.web.form.Dated;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormAnswers;
import org.candour.web.form.Line;
import org.candour.web.form.Question;
import org.candour.web.form.Question.Parts;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.wording.FrameworkNames;

/** The form that appoints one person, and invites them if they are new. */
record AppointForm(PersonId person, PeopleView view, Caller caller, Submitted said) {
  /** The placeholder id of a person who is not yet known to the partnership. */
  static final PersonId NEWCOMER = InvitedPerson.called("now");

  private static final String WHAT = "what";

  /** The field that selects one of several matching roles. */
  private static final String WHICH = "which";

  private static final String AGENCY = "agency";
  private static final String FROM = "from";
  private static final String UNTIL = "until";
  private static final String MADE = "happened";
  private static final String ASK = "ask-";

  private Framework framework() {
    return caller.framework();
  }

  private Choices choices() {
    return new Choices(framework());
  }

  boolean invites() {
    return person.equals(NEWCOMER);
  }

  private Newcomer newcomer() {
    return new Newcomer(said);
  }

  private String name() {
    return invites() ? newcomer().name() : new Spans(view).name(person);
  }

  /** Returns the roles that match the search text. */
  private List<Pick> found() {
    return choices().found(said.text(WHAT)).stream()
        .map(one -> new Pick(one.value(), one.label(), said.is(WHICH, one.value())))
        .toList();
  }

  /** Returns the value of the selected role; empty until one is identified. */
  private String what() {
    List<Pick> found = found();
    return found.stream()
        .filter(one -> found.size() == 1 || one.picked())
        .map(Pick::value)
        .findFirst()
        .orElse("");
  }

  /** Returns the chosen agency, or else the agency of the post or seat. */
  private String agency() {
    String chosen = said.text(AGENCY);
    return chosen.isEmpty() ? choices().owner(what()).orElse("") : chosen;
  }

  private Optional<Holding> holding() {
    return choices().holding(what(), agency());
  }

  private Optional<LocalDate> day(String name) {
    return Dated.read(name, said).when().map(w -> w.day());
  }

  /** Returns the declarations required of a holder of the role. */
  private List<Field> asked() {
    Set<String> ids = holding().map(framework()::declared).orElse(Set.of());
    return framework().appointmentAsks().values().stream()
        .filter(f -> ids.contains(f.id()))
        .toList();
  }

  /** Returns who makes this appointment, if it is neither the caller nor the business unit. */
  private Optional<String> madeBy() {
    Set<String> by = holding().map(framework()::appointers).orElse(Set.of());
    Set<String> theirs =
        view.roster()
            .appointments()
            .at(view.now())
            .postsOf(caller.who().person(), Civil.dayOf(view.now()));
    return by.isEmpty() || by.stream().anyMatch(theirs::contains)
        ? Optional.empty()
        : Optional.of(Sentence.or(by.stream().map(framework().register()::postName).toList()));
  }

  /** Whether a declarations stage is needed before the preview. */
  boolean asksMore() {
    return !asked().isEmpty() || madeBy().isPresent();
  }

  AppointPage page(List<FieldError> wrong) {
    boolean why = wrong.stream().anyMatch(FieldError::yields);
    return new AppointPage(
        name(),
        person.value(),
        invites(),
        newcomer().address(),
        newcomer().telephone(),
        PeopleAddress.people(caller) + (invites() ? "/invite" : "/appoint"),
        invites() ? PeopleAddress.people(caller) : PeopleAddress.person(caller, person),
        said.text(WHAT),
        found(),
        choices().all(),
        choices().agencies(said.text(AGENCY)),
        Parts.of(FROM, said),
        Parts.of(UNTIL, said),
        asked().stream().map(f -> question(f, wrong)).toList(),
        madeBy().orElse(""),
        lines(),
        said.carried(),
        TermsFields.of(said, why, "", wrong),
        ErrorSummary.of(wrong));
  }

  private Question question(Field field, List<FieldError> wrong) {
    return Question.of(ASK + field.id(), field, Optional.empty(), false, said, wrong).asRequired();
  }

  private List<Line> lines() {
    List<Line> lines = new ArrayList<>();
    lines.add(new Line("Person", name()));
    if (invites()) {
      lines.addAll(newcomer().lines());
    }
    lines.add(
        new Line("To hold", holding().map(h -> FrameworkNames.holding(framework(), h)).orElse("")));
    lines.add(new Line("Acts for", framework().register().agencyName(agency())));
    lines.add(new Line("First day", day(FROM).map(Civil::words).orElse("")));
    lines.add(new Line("Last day", day(UNTIL).map(Civil::words).orElse("Not set")));
    lines.addAll(Line.of(asked(), answers().values()));
    madeBy()
        .ifPresent(
            by ->
                lines.add(
                    new Line("Made by " + by, day(MADE).map(Civil::words).orElse("Not said"))));
    if (!said.text("why").isEmpty()) {
      lines.add(new Line("Reason", said.text("why")));
    }
    return lines;
  }

  private FormAnswers answers() {
    return FormAnswers.read(ASK, asked(), said);
  }

  /** Validates the role, the agency, the dates and any new person's details. */
  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>();
    if (invites()) {
      wrong.addAll(newcomer().wrong());
    }
    if (what().isEmpty()) {
      wrong.add(unsaid());
    } else if (agency().isEmpty()) {
      wrong.add(FieldError.input(AGENCY, "Choose the organisation they act for"));
    }
    dated(FROM, "The first day ", wrong);
    dated(UNTIL, "The last day ", wrong);
    if (FieldError.with(FROM, wrong).isEmpty() && day(FROM).isEmpty()) {
      wrong.add(FieldError.input(FROM, "Enter the first day"));
    }
    return wrong;
  }

  private FieldError unsaid() {
    String typed = said.text(WHAT);
    int found = found().size();
    if (typed.isEmpty()) {
      return FieldError.input(WHAT, "Enter what they are to hold");
    }
    return found == 0
        ? FieldError.input(WHAT, "Nothing here is called “" + typed + "”. Try another word")
        : FieldError.input(WHICH, "Choose which of these " + found + " they are to hold");
  }

  /** Validates the declarations. */
  List<FieldError> undeclared() {
    List<FieldError> wrong = new ArrayList<>(answers().wrong());
    asked().stream()
        .filter(f -> !answers().values().containsKey(f.id()))
        .filter(f -> FieldError.with(ASK + f.id(), wrong).isEmpty())
        .forEach(f -> wrong.add(FieldError.input(ASK + f.id(), "Answer “" + f.label() + "”")));
    if (madeBy().isPresent()) {
      dated(MADE, "The day it was made ", wrong);
      if (FieldError.with(MADE, wrong).isEmpty() && day(MADE).isEmpty()) {
        wrong.add(FieldError.input(MADE, "Enter the day on which it was made"));
      }
    }
    return wrong;
  }

  private void dated(String name, String called, List<FieldError> wrong) {
    Dated.read(name, said).wrong().ifPresent(w -> wrong.add(FieldError.input(name, called + w)));
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError wrong(Reason reason) {
    String field = reason.field().orElse("");
    String control =
        switch (field) {
          case "post", "seat", "body" -> WHAT;
          case AGENCY, FROM, UNTIL, MADE -> field;
          case Newcomer.NAME, Newcomer.ADDRESS, Newcomer.TELEPHONE -> invites() ? field : "";
          default -> asked().stream().anyMatch(f -> f.id().equals(field)) ? ASK + field : "";
        };
    return FieldError.of(reason, control);
  }

  /** Whether all the reasons concern the declarations, so that their page should be shown again. */
  boolean ofDeclared(List<Reason> reasons) {
    return reasons.stream()
        .map(this::wrong)
        .allMatch(w -> w.control().startsWith(ASK) || w.control().equals(MADE));
  }

  /**
   * Builds the command.
   *
   * @param handsOver whether the inviter is given the link because no email is sent
   */
  Command.OnPeople command(boolean handsOver) {
    return invites() ? invite(handsOver) : appoint();
  }

  private Command.InvitePerson invite(boolean handsOver) {
    return new Command.InvitePerson(
        newcomer().name(),
        newcomer().address(),
        Optional.of(newcomer().telephone()).filter(number -> !number.isEmpty()),
        agency(),
        holding().orElseThrow(),
        day(FROM).orElseThrow(),
        day(UNTIL),
        answers().values(),
        handsOver);
  }

  private Command.Appoint appoint() {
    return new Command.Appoint(
        person,
        agency(),
        holding().orElseThrow(),
        day(FROM).orElseThrow(),
        day(UNTIL),
        answers().values());
  }

  /** Returns the command options. An appointment made by another party is recorded as a report. */
  Terms terms() {
    Terms plain = TermsFields.terms(said);
    return madeBy().isEmpty()
        ? plain
        : new Terms(
            Basis.REPORT,
            Dated.read(MADE, said).when(),
            plain.why(),
            Optional.empty(),
            plain.key());
  }
}
