package org.candour.web.people;

import jakarta.ws.rs.core.Response;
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
import org.candour.application.common.command.Outcome;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.WorkEmailAddress;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.Question.Pick;

/**
 * The form that appoints one person, and invites them if they are new. Its stages are role and
 * dates, declarations, and preview.
 */
record AppointmentForm(PersonId person, PeopleView view, Caller caller, FormData formData) {
  /** The placeholder id of a person who is not yet known to the partnership. */
  static final PersonId NEWCOMER = InvitedPerson.provisionalId("now");

  private static final String ROLE_SEARCH = "what";

  /** The field that selects one of several matching roles. */
  private static final String ROLE_CHOICE = "which";

  private static final String AGENCY = "agency";
  private static final String ASK = "ask-";

  private static final Control<String> ADDRESS =
      PersonNameForm.ADDRESS.required("Enter their work email address");
  private static final Control<String> NAME = Control.text("name").required("Enter their name");
  private static final Control<String> TELEPHONE = Control.text("telephone");
  private static final Control<LocalDate> FROM =
      Control.date("from", "The first day").required("Enter the first day");
  private static final Control<LocalDate> UNTIL = Control.date("until", "The last day");
  private static final Control<EventTime> MADE =
      Control.dateTime("happened", "The appointment date")
          .required("Enter the date that the appointment was made");

  /** Returns a copy whose first day is today, unless the form has sent one. */
  AppointmentForm startingToday() {
    return formData.fields().containsKey("from-day")
        ? this
        : new AppointmentForm(
            person, view, caller, formData.with(FROM.name(), LondonTime.dayOf(view.now())));
  }

  Response show() {
    return roleFlow().show(formData);
  }

  /** Shows the stage that the submission leads to, or runs the command after the last one. */
  Response advance(
      Function<CommandOptions, Outcome<PeopleView>> command,
      Function<PeopleView, Response> onSuccess) {
    if (formData.is("stage", "find")) {
      return show();
    }
    return roleFlow().ifValid(formData, () -> afterRole(command, onSuccess));
  }

  private Response afterRole(
      Function<CommandOptions, Outcome<PeopleView>> command,
      Function<PeopleView, Response> onSuccess) {
    if (formData.is("stage", "change")) {
      return show();
    }
    if (formData.is("stage", "declare") && needsDeclarations()) {
      return declarationsFlow().show(formData);
    }
    return declarationsFlow()
        .submit(formData, options -> command.apply(withBasis(options)), onSuccess);
  }

  FormFlow roleFlow() {
    return FormFlow.of(this::rolePage)
        .controls(invites() ? List.of(ADDRESS, NAME) : List.of())
        .check(data -> checkRole())
        .controls(FROM, UNTIL)
        .check(data -> checkPolicyHasStarted());
  }

  /** A refusal that concerns more than the declarations leads back to the first stage. */
  FormFlow declarationsFlow() {
    return FormFlow.of(
            form ->
                concernOnlyDeclarations(form.errors())
                    ? page("people/appoint-declare.vm", form)
                    : rolePage(form))
        .check(data -> checkDeclarations())
        .controls(MADE.onlyIf(data -> madeBy().isPresent()))
        .preview(data -> preview())
        .eachRefusal(this::atControl);
  }

  private FormPage rolePage(FormView form) {
    return page(invites() ? "people/invite.vm" : "people/appoint-form.vm", form);
  }

  FormPage preview() {
    return page("people/appoint-check.vm", FormView.empty());
  }

  /** Returns the version in force on the first day, or a scheduled one that alone has the role. */
  private Framework framework() {
    return view.scheduled()
        .filter(
            next ->
                FROM.find(formData).filter(first -> !first.isBefore(next.inForceFrom())).isPresent()
                    || isOnlyIn(next))
        .orElse(caller.framework());
  }

  private boolean isOnlyIn(Framework next) {
    List<Pick> found = new AppointmentOptions(next).search(formData.text(ROLE_SEARCH));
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

  private boolean invites() {
    return person.equals(NEWCOMER);
  }

  private String name() {
    return invites() ? NAME.find(formData).orElse("") : new AppointmentFormatter(view).name(person);
  }

  /** Returns the roles that match the search text. */
  private List<Pick> matchingRoles() {
    return choices().search(formData.text(ROLE_SEARCH)).stream()
        .map(pick -> new Pick(pick.value(), pick.label(), formData.is(ROLE_CHOICE, pick.value())))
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
  private boolean needsDeclarations() {
    return !requiredDeclarations().isEmpty() || madeBy().isPresent();
  }

  private FormPage page(String template, FormView form) {
    AppointmentPage.Choices choices =
        new AppointmentPage.Choices(
            matchingRoles(),
            fromBothVersions(AppointmentOptions::all),
            fromBothVersions(options -> options.agencies(formData.text(AGENCY))));
    AppointmentPage page =
        new AppointmentPage(
            name(),
            person.value(),
            invites(),
            address(),
            PeopleUrls.people(caller) + (invites() ? "/invite" : "/appoint"),
            invites() ? PeopleUrls.people(caller) : PeopleUrls.person(caller, person),
            choices,
            requiredDeclarations().stream().map(field -> question(field, form.errors())).toList(),
            madeBy().orElse(""),
            lines());
    return new FormPage(
        template,
        PeopleUrls.subpage(caller, invites() ? "Invite a person" : "Appoint a person"),
        page);
  }

  private String address() {
    return WorkEmailAddress.extract(formData.text(ADDRESS.name()));
  }

  private Question question(Field field, List<FieldError> errors) {
    return Question.of(ASK + field.id(), field, Optional.empty(), false, formData, errors)
        .asRequired();
  }

  private List<AnswerLine> lines() {
    List<AnswerLine> lines = new ArrayList<>();
    lines.add(new AnswerLine("Person", name()));
    if (invites()) {
      lines.add(new AnswerLine("Work email address", address()));
      TELEPHONE.find(formData).ifPresent(number -> lines.add(new AnswerLine("Telephone", number)));
    }
    lines.add(
        new AnswerLine(
            "Role", holding().map(h -> FrameworkNames.holding(framework(), h)).orElse("")));
    lines.add(
        new AnswerLine("Agency or organisation", framework().register().agencyName(agency())));
    lines.add(new AnswerLine("First day", FROM.find(formData).map(LondonTime::format).orElse("")));
    lines.add(
        new AnswerLine("Last day", UNTIL.find(formData).map(LondonTime::format).orElse("Not set")));
    lines.addAll(AnswerLine.of(requiredDeclarations(), answers().values()));
    madeBy()
        .ifPresent(
            by ->
                lines.add(
                    new AnswerLine(
                        "Made by " + by,
                        MADE.find(formData)
                            .map(EventTime::day)
                            .map(LondonTime::format)
                            .orElse("Not given"))));
    if (!formData.text("why").isEmpty()) {
      lines.add(new AnswerLine("Reason", formData.text("why")));
    }
    return lines;
  }

  private FormAnswers answers() {
    return FormAnswers.read(ASK, requiredDeclarations(), formData);
  }

  private List<FieldError> checkRole() {
    if (selectedRole().isEmpty()) {
      return List.of(missingRoleError());
    }
    return agency().isEmpty() && holding().filter(framework()::allowsNoAgency).isEmpty()
        ? List.of(FieldError.input(AGENCY, "Select their agency or organisation"))
        : List.of();
  }

  private List<FieldError> checkPolicyHasStarted() {
    Optional<LocalDate> start = view.scheduled().filter(this::isOnlyIn).map(Framework::inForceFrom);
    if (start.isEmpty() || FROM.find(formData).filter(start.get()::isAfter).isEmpty()) {
      return List.of();
    }
    return List.of(
        FieldError.input(
            FROM.name(),
            "Enter "
                + LondonTime.format(start.get())
                + " or later. The policy that adds this role or organisation starts then"));
  }

  private FieldError missingRoleError() {
    String typed = formData.text(ROLE_SEARCH);
    int found = matchingRoles().size();
    if (typed.isEmpty()) {
      return FieldError.input(ROLE_SEARCH, "Enter their role");
    }
    return found == 0
        ? FieldError.input(ROLE_SEARCH, "No role matches “" + typed + "”. Try another word")
        : FieldError.input(ROLE_CHOICE, "Select one of the " + found + " roles found");
  }

  List<FieldError> checkDeclarations() {
    FormAnswers answers = answers();
    List<FieldError> errors = new ArrayList<>(answers.errors());
    for (Field field : requiredDeclarations()) {
      String control = ASK + field.id();
      if (!answers.values().containsKey(field.id())
          && FieldError.messageFor(control, errors).isEmpty()) {
        errors.add(FieldError.input(control, "Answer “" + field.label() + "”"));
      }
    }
    return errors;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError atControl(Reason reason) {
    String field = reason.field().orElse("");
    String control =
        switch (field) {
          case "post", "seat", "body" -> ROLE_SEARCH;
          case AGENCY, "from", "until", "happened" -> field;
          case "name", "address", "telephone" -> invites() ? field : "";
          default ->
              requiredDeclarations().stream().anyMatch(f -> f.id().equals(field))
                  ? ASK + field
                  : "";
        };
    return FieldError.of(reason, control);
  }

  private static boolean concernOnlyDeclarations(List<FieldError> errors) {
    return errors.stream()
        .map(FieldError::control)
        .allMatch(control -> control.startsWith(ASK) || control.equals(MADE.name()));
  }

  /**
   * Builds the command for a new person.
   *
   * @param handsOver whether the inviter is given the link because no email is sent
   */
  InvitationCommand.InvitePerson invitation(boolean handsOver) {
    return new InvitationCommand.InvitePerson(
        NAME.get(formData),
        ADDRESS.get(formData),
        TELEPHONE.find(formData),
        agency(),
        holding().orElseThrow(),
        FROM.get(formData),
        UNTIL.find(formData),
        answers().values(),
        handsOver);
  }

  AppointmentCommand.Appoint appointment() {
    return new AppointmentCommand.Appoint(
        person,
        agency(),
        holding().orElseThrow(),
        FROM.get(formData),
        UNTIL.find(formData),
        answers().values());
  }

  /** An appointment made by another party is recorded as a report. */
  private CommandOptions withBasis(CommandOptions options) {
    return madeBy().isEmpty() ? options : options.reportedAt(MADE.get(formData));
  }

  /**
   * View model of the stages of an appointment: role and dates, declarations, and preview.
   *
   * @param invites whether the person is new and is invited by it
   * @param address a new person's email address, without any display name that was pasted with it
   * @param questions the declarations that the framework requires for the role
   * @param madeBy who makes this appointment, if not the business unit; otherwise empty
   * @param lines all the answers, for checking
   */
  public record AppointmentPage(
      String name,
      String personId,
      boolean invites,
      String address,
      String action,
      String back,
      Choices choices,
      List<Question> questions,
      String madeBy,
      List<AnswerLine> lines) {
    /** What the first stage offers. */
    public record Choices(List<Pick> matchingRoles, List<Pick> roles, List<Pick> agencies) {}
  }
}
