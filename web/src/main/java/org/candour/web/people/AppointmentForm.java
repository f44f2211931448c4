package org.candour.web.people;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.Question.Parts;
import org.candour.web.common.form.Question.Pick;

/** The form that appoints one person, and invites them if they are new. */
record AppointmentForm(PersonId person, PeopleView view, Caller caller, FormData formData) {
  /** The placeholder id of a person who is not yet known to the partnership. */
  static final PersonId NEWCOMER = InvitedPerson.provisionalId("now");

  private static final String WHAT = "what";

  /** The field that selects one of several matching roles. */
  private static final String WHICH = "which";

  private static final String AGENCY = "agency";
  private static final String FROM = "from";
  private static final String UNTIL = "until";
  private static final String MADE = "happened";
  private static final String ASK = "ask-";

  /** Returns the version in force on the first day, or a scheduled one that alone has the role. */
  private Framework framework() {
    return view.scheduled()
        .filter(
            next ->
                day(FROM).filter(first -> !first.isBefore(next.inForceFrom())).isPresent()
                    || isOnlyIn(next))
        .orElse(caller.framework());
  }

  private boolean isOnlyIn(Framework next) {
    List<Pick> found = new AppointmentOptions(next).search(formData.text(WHAT));
    List<Pick> current = new AppointmentOptions(caller.framework()).all();
    return (!found.isEmpty() && Collections.disjoint(values(found), values(current)))
        || (next.agencies().containsKey(formData.text(AGENCY))
            && !caller.framework().agencies().containsKey(formData.text(AGENCY)));
  }

  private static List<String> values(List<Pick> picks) {
    return picks.stream().map(Pick::value).toList();
  }

  /** Lists the choices of the version in force, then those that only a scheduled one has. */
  private List<Pick> fromBothVersions(Function<AppointmentOptions, List<Pick>> choices) {
    Map<String, Pick> all = new LinkedHashMap<>();
    Stream.concat(Stream.of(caller.framework()), view.scheduled().stream())
        .flatMap(version -> choices.apply(new AppointmentOptions(version)).stream())
        .forEach(pick -> all.putIfAbsent(pick.value(), pick));
    return List.copyOf(all.values());
  }

  private AppointmentOptions choices() {
    return new AppointmentOptions(framework());
  }

  boolean invites() {
    return person.equals(NEWCOMER);
  }

  private InviteeFields newcomer() {
    return new InviteeFields(formData);
  }

  private String name() {
    return invites() ? newcomer().name() : new AppointmentFormatter(view).name(person);
  }

  /** Returns the roles that match the search text. */
  private List<Pick> matchingRoles() {
    return choices().search(formData.text(WHAT)).stream()
        .map(pick -> new Pick(pick.value(), pick.label(), formData.is(WHICH, pick.value())))
        .toList();
  }

  /** Returns the value of the selected role; empty until one is identified. */
  private String selectedRole() {
    List<Pick> found = matchingRoles();
    return found.stream()
        .filter(pick -> found.size() == 1 || pick.picked())
        .map(Pick::value)
        .findFirst()
        .orElse("");
  }

  /** Returns the chosen agency, or else the agency of the post or seat. */
  private String agency() {
    String chosen = formData.text(AGENCY);
    return chosen.isEmpty() ? choices().owner(selectedRole()).orElse("") : chosen;
  }

  private Optional<Holding> holding() {
    return choices().holding(selectedRole(), agency());
  }

  private Optional<LocalDate> day(String name) {
    return DateInput.read(name, formData).when().map(w -> w.day());
  }

  /** Returns the declarations required of a holder of the role. */
  private List<Field> requiredDeclarations() {
    Set<String> ids = holding().map(framework()::requiredDeclarations).orElse(Set.of());
    return framework().appointmentQuestions().values().stream()
        .filter(f -> ids.contains(f.id()))
        .toList();
  }

  /** Returns who makes this appointment, if it is neither the caller nor the business unit. */
  private Optional<String> madeBy() {
    Set<String> by = holding().map(framework()::appointers).orElse(Set.of());
    Set<String> callerPosts =
        view.roster()
            .appointments()
            .at(view.now())
            .postsOf(caller.user().person(), LondonTime.dayOf(view.now()));
    return by.isEmpty() || by.stream().anyMatch(callerPosts::contains)
        ? Optional.empty()
        : Optional.of(Sentence.or(by.stream().map(framework().register()::postName).toList()));
  }

  /** Whether a declarations stage is needed before the preview. */
  boolean needsDeclarations() {
    return !requiredDeclarations().isEmpty() || madeBy().isPresent();
  }

  AppointmentPage page(List<FieldError> errors) {
    boolean why = errors.stream().anyMatch(FieldError::overridable);
    return new AppointmentPage(
        name(),
        person.value(),
        invites(),
        newcomer().address(),
        newcomer().telephone(),
        PeopleUrls.people(caller) + (invites() ? "/invite" : "/appoint"),
        invites() ? PeopleUrls.people(caller) : PeopleUrls.person(caller, person),
        formData.text(WHAT),
        matchingRoles(),
        fromBothVersions(AppointmentOptions::all),
        fromBothVersions(options -> options.agencies(formData.text(AGENCY))),
        Parts.of(FROM, formData),
        Parts.of(UNTIL, formData),
        requiredDeclarations().stream().map(f -> question(f, errors)).toList(),
        madeBy().orElse(""),
        lines(),
        formData.carried(),
        CommandOptionFields.of(formData, why, "", errors),
        ErrorSummary.of(errors));
  }

  private Question question(Field field, List<FieldError> errors) {
    return Question.of(ASK + field.id(), field, Optional.empty(), false, formData, errors)
        .asRequired();
  }

  private List<AnswerLine> lines() {
    List<AnswerLine> lines = new ArrayList<>();
    lines.add(new AnswerLine("Person", name()));
    if (invites()) {
      lines.addAll(newcomer().lines());
    }
    lines.add(
        new AnswerLine(
            "Role", holding().map(h -> FrameworkNames.holding(framework(), h)).orElse("")));
    lines.add(
        new AnswerLine("Agency or organisation", framework().register().agencyName(agency())));
    lines.add(new AnswerLine("First day", day(FROM).map(LondonTime::format).orElse("")));
    lines.add(new AnswerLine("Last day", day(UNTIL).map(LondonTime::format).orElse("Not set")));
    lines.addAll(AnswerLine.of(requiredDeclarations(), answers().values()));
    madeBy()
        .ifPresent(
            by ->
                lines.add(
                    new AnswerLine(
                        "Made by " + by, day(MADE).map(LondonTime::format).orElse("Not given"))));
    if (!formData.text("why").isEmpty()) {
      lines.add(new AnswerLine("Reason", formData.text("why")));
    }
    return lines;
  }

  private FormAnswers answers() {
    return FormAnswers.read(ASK, requiredDeclarations(), formData);
  }

  /** Validates the role, the agency, the dates and any new person's details. */
  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    if (invites()) {
      errors.addAll(newcomer().validate());
    }
    if (selectedRole().isEmpty()) {
      errors.add(missingRoleError());
    } else if (agency().isEmpty()) {
      errors.add(FieldError.input(AGENCY, "Select their agency or organisation"));
    }
    validateDate(FROM, "The first day ", errors);
    validateDate(UNTIL, "The last day ", errors);
    if (FieldError.messageFor(FROM, errors).isEmpty() && day(FROM).isEmpty()) {
      errors.add(FieldError.input(FROM, "Enter the first day"));
    }
    view.scheduled()
        .filter(this::isOnlyIn)
        .map(Framework::inForceFrom)
        .filter(start -> day(FROM).filter(start::isAfter).isPresent())
        .ifPresent(
            start ->
                errors.add(
                    FieldError.input(
                        FROM,
                        "Enter "
                            + LondonTime.format(start)
                            + " or later. The policy that adds this role or organisation starts then")));
    return errors;
  }

  private FieldError missingRoleError() {
    String typed = formData.text(WHAT);
    int found = matchingRoles().size();
    if (typed.isEmpty()) {
      return FieldError.input(WHAT, "Enter their role");
    }
    return found == 0
        ? FieldError.input(WHAT, "No role matches “" + typed + "”. Try another word")
        : FieldError.input(WHICH, "Select one of the " + found + " roles found");
  }

  /** Validates the declarations. */
  List<FieldError> validateDeclarations() {
    List<FieldError> errors = new ArrayList<>(answers().errors());
    requiredDeclarations().stream()
        .filter(f -> !answers().values().containsKey(f.id()))
        .filter(f -> FieldError.messageFor(ASK + f.id(), errors).isEmpty())
        .forEach(f -> errors.add(FieldError.input(ASK + f.id(), "Answer “" + f.label() + "”")));
    if (madeBy().isPresent()) {
      validateDate(MADE, "The appointment date ", errors);
      if (FieldError.messageFor(MADE, errors).isEmpty() && day(MADE).isEmpty()) {
        errors.add(FieldError.input(MADE, "Enter the date that the appointment was made"));
      }
    }
    return errors;
  }

  private void validateDate(String name, String called, List<FieldError> errors) {
    DateInput.read(name, formData)
        .errors()
        .ifPresent(w -> errors.add(FieldError.input(name, called + w)));
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError errors(Reason reason) {
    String field = reason.field().orElse("");
    String control =
        switch (field) {
          case "post", "seat", "body" -> WHAT;
          case AGENCY, FROM, UNTIL, MADE -> field;
          case InviteeFields.NAME, InviteeFields.ADDRESS, InviteeFields.TELEPHONE ->
              invites() ? field : "";
          default ->
              requiredDeclarations().stream().anyMatch(f -> f.id().equals(field))
                  ? ASK + field
                  : "";
        };
    return FieldError.of(reason, control);
  }

  /** Whether all the reasons concern the declarations, so that their page should be shown again. */
  boolean concernsDeclarations(List<Reason> reasons) {
    return reasons.stream()
        .map(this::errors)
        .allMatch(w -> w.control().startsWith(ASK) || w.control().equals(MADE));
  }

  /**
   * Builds the command.
   *
   * @param handsOver whether the inviter is given the link because no email is sent
   */
  PeopleCommand command(boolean handsOver) {
    return invites() ? invite(handsOver) : appoint();
  }

  private InvitationCommand.InvitePerson invite(boolean handsOver) {
    return new InvitationCommand.InvitePerson(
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

  private AppointmentCommand.Appoint appoint() {
    return new AppointmentCommand.Appoint(
        person,
        agency(),
        holding().orElseThrow(),
        day(FROM).orElseThrow(),
        day(UNTIL),
        answers().values());
  }

  /** Returns the command options. An appointment made by another party is recorded as a report. */
  CommandOptions options() {
    CommandOptions plain = CommandOptionFields.options(formData);
    return madeBy().isEmpty()
        ? plain
        : new CommandOptions(
            EntryBasis.REPORT,
            DateInput.read(MADE, formData).when(),
            plain.why(),
            Optional.empty(),
            plain.key());
  }
}
