package org.candour.web.cases.referral;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.engine.family.Deaths;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.SubjectFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.ParsedField;
import org.candour.web.common.form.QuestionControls;

/**
 * The questions about one person in a referral. The first subject, number 0, is described by the
 * facts of the case, and everyone else by a relative's details.
 *
 * @param form has the answers as typed
 */
record ReferralPersonForm(ReferralForm form, int number) {
  static final String HARM = "harm";
  static final String INCIDENT = "incident";
  private static final String HARMED = "harmed";
  static final String DIED_FACT = "whether-died";
  private static final String HARMED_FACT = "whether-harmed";

  /** The roles of the questions under "Who is it about?", in order. */
  private static final List<String> MAIN =
      List.of(
          FamilyFields.NAME,
          FamilyFields.BORN,
          FamilyFields.STATUS,
          HARM,
          DIED_FACT,
          FamilyFields.DIED_ON,
          HARMED_FACT,
          INCIDENT);

  private static final Field WHAT_HAPPENED =
      QuestionControls.question(
          HARM,
          "What happened to them?",
          List.of(
              new Option(FamilyFields.DIED, "Died"),
              new Option(HARMED, "Seriously harmed"),
              new Option("neither", "Neither")));

  private static final Field RELATIONSHIP = ReferralFamilyForm.detail(FamilyFields.RELATIONSHIP);

  private static final Field UNSAFE =
      QuestionControls.question(
              FamilyFields.DO_NOT_CONTACT,
              "Safety",
              List.of(new Option("yes", "It is not safe to share their address or contact them")))
          .withHint(
              "For example, they are in a refuge. We will leave the address out of our requests to agencies. People who can read the whole case, such as panel members, will still see it");

  private FormData data() {
    return form.formData();
  }

  private ReferralLinks links() {
    return form.family().orElseThrow().links();
  }

  String prefix() {
    return number == 0 ? ReferralFamilyForm.SUBJECT : ReferralFamilyForm.prefix(number);
  }

  String factPrefix() {
    return number == 0 ? FormAnswers.FACT : ReferralSubjectsForm.prefix(number);
  }

  boolean exists() {
    return number == 0 || !data().after(prefix()).isEmpty();
  }

  boolean isSubject() {
    return number == 0 || data().is(ReferralSubjectsForm.checkbox(number), "yes");
  }

  String name() {
    return links().name(number);
  }

  /** Returns their name, and whose relative they are. */
  String description() {
    return name() + relationship().map(", "::concat).orElse("");
  }

  Optional<String> relationship() {
    return links().relationship(number);
  }

  private List<Field> facts() {
    return number == 0 ? form.fields() : form.subjects().orElseThrow().fields();
  }

  /**
   * Returns the two facts that "What happened to them?" answers, unless they were sent separately.
   */
  List<Field> harmFacts() {
    List<Field> both =
        facts().stream()
            .filter(
                fact ->
                    fact.kind() == FieldKind.YES_NO
                        && data().text(factPrefix() + fact.id()).isEmpty())
            .filter(
                fact ->
                    fact.meaning() == Meaning.SUBJECT_DIED
                        || fact.meaning() == Meaning.SUBJECT_HARMED)
            .toList();
    return form.family().isPresent()
            && both.size() == 2
            && both.get(0).meaning() != both.get(1).meaning()
        ? both
        : List.of();
  }

  /** Returns the control that stands for one which is not shown, by the name of the latter. */
  Map<String, String> standIns() {
    Map<String, String> controls = new HashMap<>();
    harmFacts().forEach(fact -> controls.put(factPrefix() + fact.id(), prefix() + HARM));
    if (number > 0) {
      // Whether they can be a subject is known only on their last page.
      controls.put(
          ReferralSubjectsForm.checkbox(number),
          otherFacts().stream()
              .map(ReferralControl::name)
              .findFirst()
              .orElse(prefix() + FamilyFields.NAME));
    }
    return controls;
  }

  /** Returns the facts that follow from other answers, by their control. */
  Map<String, String> derived() {
    Map<String, String> answers = new HashMap<>();
    for (Field fact : facts()) {
      if (data().text(factPrefix() + fact.id()).isEmpty()) {
        ReferralTopic.impliedAnswer(form.type(), form.framework(), fact.id())
            .ifPresent(answer -> answers.put(factPrefix() + fact.id(), answer));
      }
    }
    harmFacts()
        .forEach(
            fact ->
                answers.put(
                    factPrefix() + fact.id(), harmAnswer(fact.meaning() == Meaning.SUBJECT_DIED)));
    return answers;
  }

  private String harmAnswer(boolean whetherDied) {
    String chosen = data().text(prefix() + HARM);
    return switch (chosen) {
      case FamilyFields.DIED -> whetherDied ? "yes" : ParsedField.NOT_KNOWN;
      case HARMED -> whetherDied ? "no" : "yes";
      case "neither" -> "no";
      default -> chosen;
    };
  }

  /** Returns the error for a death beside an answer that says they are alive, or unborn. */
  Optional<FieldError> contradiction() {
    if (number == 0 && form.isAboutUnbornBaby() && Family.saysDied(form.allFacts())) {
      return Optional.of(
          FieldError.input(
              prefix() + FamilyFields.STATUS,
              "A baby who has died cannot be recorded as unborn. Clear “Unborn”, or change what happened to them"));
    }
    return main().stream()
        .filter(
            control ->
                control.role().equals(FamilyFields.DIED_ON)
                    && harmAnswer(true).equals("no")
                    && control.value(data()).flatMap(Value::knownDay).isPresent())
        .findFirst()
        .map(
            control ->
                FieldError.input(control.name(), "Select “Died”, or remove the date of death"));
  }

  private Stream<ReferralControl> factControls() {
    Set<String> derived = derived().keySet();
    return facts().stream()
        .filter(fact -> !derived.contains(factPrefix() + fact.id()))
        .map(this::factControl);
  }

  private ReferralControl factControl(Field fact) {
    if (number > 0) {
      boolean shared = SubjectFields.isShared(fact);
      return ReferralControl.of(
              factPrefix(),
              shared ? fact.withHint("Leave this blank if it is the same for everyone") : fact,
              !shared,
              data())
          .as(role(fact));
    }
    // A form that asks for a child's name or an adult's needs the policy's labels.
    List<Field> names = facts().stream().filter(f -> f.meaning() == Meaning.SUBJECT_NAME).toList();
    if (names.equals(List.of(fact)) && !form.factQuestion(fact, List.of()).required()) {
      return fullName(factPrefix(), fact.id());
    }
    return new ReferralControl(
        factPrefix() + fact.id(),
        role(fact),
        fact,
        errors -> form.factQuestion(withDueDate(withScope(fact)), errors));
  }

  private Field withDueDate(Field fact) {
    return fact.meaning() == Meaning.SUBJECT_BIRTH && mayBeUnborn()
        ? fact.withHint(
            "For an unborn baby, enter the due date" + fact.hint().map(". "::concat).orElse(""))
        : fact;
  }

  /** Says so if one answer covers several subjects. */
  private Field withScope(Field fact) {
    return SubjectFields.isShared(fact)
            && form.subjects().filter(others -> !others.subjects().isEmpty()).isPresent()
        ? fact.withHint(
            "This answer is for everyone you are referring"
                + fact.hint().map(". "::concat).orElse(""))
        : fact;
  }

  private static String role(Field fact) {
    return switch (fact.meaning()) {
      case SUBJECT_NAME -> FamilyFields.NAME;
      case SUBJECT_BIRTH -> FamilyFields.BORN;
      case SUBJECT_DEATH -> FamilyFields.DIED_ON;
      case SUBJECT_ADDRESS -> FamilyFields.ADDRESS;
      case SUBJECT_DIED -> DIED_FACT;
      case SUBJECT_HARMED -> HARMED_FACT;
      case INCIDENT_DATE -> INCIDENT;
      default -> FormAnswers.FACT + fact.id();
    };
  }

  private ReferralControl fullName(String prefix, String id) {
    return ReferralControl.of(
            prefix,
            QuestionControls.question(id, "Full name, if known", FieldKind.TEXT),
            false,
            data())
        .as(FamilyFields.NAME);
  }

  private ReferralControl detail(String id) {
    return detail(ReferralFamilyForm.detail(id));
  }

  private ReferralControl detail(Field field) {
    boolean unknowable =
        field.kind() == FieldKind.DAY
            || field.kind() == FieldKind.YES_NO
            || Set.of(HARM, FamilyFields.SEX).contains(field.id());
    return ReferralControl.of(prefix(), field, unknowable, data()).unmarked();
  }

  /** Returns a subject's questions under "Who is it about?". */
  List<ReferralControl> main() {
    List<ReferralControl> controls =
        new ArrayList<>(factControls().filter(control -> MAIN.contains(control.role())).toList());
    if (number > 0) {
      controls.add(fullName(prefix(), FamilyFields.NAME));
      controls.addAll(
          isAboutAdult()
              ? List.of(
                  detail(
                      QuestionControls.question(FamilyFields.BORN, "Date of birth", FieldKind.DAY)))
              : List.of(detail(FamilyFields.BORN), detail(FamilyFields.UNBORN_FIELD)));
    }
    if (number == 0
        && mayBeUnborn()
        && facts().stream().anyMatch(fact -> fact.meaning() == Meaning.SUBJECT_BIRTH)) {
      controls.add(detail(FamilyFields.UNBORN_FIELD));
    }
    if (!harmFacts().isEmpty()) {
      controls.add(detail(WHAT_HAPPENED));
    }
    if (number == 0) {
      form.deathQuestion().map(this::whetherDied).ifPresent(controls::add);
    }
    boolean deathIsFact =
        number == 0
            ? !builtInDetails().contains(Deaths.DATE)
            : controls.stream().anyMatch(control -> control.role().equals(FamilyFields.DIED_ON));
    if (!deathIsFact) {
      controls.add(detail(FamilyFields.DIED_ON));
    }
    controls.sort(Comparator.comparing(control -> MAIN.indexOf(control.role())));
    if (number > 0) {
      controls.addAll(
          1,
          linkControls(
              RELATIONSHIP.withHint(
                  "What this person is to the other you are referring, such as their sister. Leave blank if you do not know")));
      factControls()
          .filter(fact -> fact.field().meaning() == Meaning.SUBJECT_NHS_NUMBER)
          .forEach(controls::add);
      controls.add(detail(FamilyFields.HOUSEHOLD));
      home().forEach(controls::add);
    } else {
      aboutFirst().filter(ReferralPersonForm::isHome).forEach(controls::add);
    }
    return controls.stream().map(ReferralControl::unmarked).toList();
  }

  private List<Field> builtInDetails() {
    return FamilyFields.ofSubject(form.framework(), List.of(form.type()), Facts.none());
  }

  private boolean isAboutAdult() {
    return ReferralTopic.of(form.type()).equals(Set.of(ReferralTopic.ADULT));
  }

  private boolean mayBeUnborn() {
    return form.family().isPresent() && !isAboutAdult();
  }

  private ReferralControl whetherDied(PathwayQuestion asked) {
    return new ReferralControl(
        FormAnswers.ANSWER + asked.field().id(),
        DIED_FACT,
        asked.field(),
        errors -> form.question(asked, asked.field(), errors));
  }

  private List<ReferralControl> linkControls(Field question) {
    List<Option> subjects = links().choices(number);
    FormData shown =
        subjects.size() == 1 && data().text(ReferralLinks.control(number)).isEmpty()
            ? data().with(ReferralLinks.control(number), "0")
            : data();
    return List.of(
        ReferralControl.of(
                prefix(),
                QuestionControls.question(
                    FamilyFields.RELATED_TO, "Whose relative are they?", subjects),
                false,
                shown)
            .unmarked(),
        detail(question));
  }

  /** Returns the first subject's optional details, which have a page of their own. */
  List<ReferralControl> details() {
    return number > 0 ? List.of() : aboutFirst().filter(control -> !isHome(control)).toList();
  }

  private Stream<ReferralControl> aboutFirst() {
    return Stream.of(
            factControls().filter(ReferralPersonForm::isDetail),
            builtInDetails().stream()
                .filter(field -> !FamilyFields.BEFORE_BIRTH.contains(field))
                .filter(
                    field ->
                        !Set.of(
                                FamilyFields.DIED_ON,
                                FamilyFields.DO_NOT_CONTACT,
                                FamilyFields.HIDE_ADDRESS)
                            .contains(field.id()))
                .map(this::detail),
            Stream.of(detail(UNSAFE)))
        .flatMap(Function.identity())
        .map(ReferralControl::unmarked);
  }

  private static boolean isHome(ReferralControl control) {
    return Set.of(FamilyFields.ADDRESS, FamilyFields.DO_NOT_CONTACT).contains(control.role());
  }

  private static boolean isDetail(ReferralControl fact) {
    return !MAIN.contains(fact.role()) && fact.field().meaning().identifiesSubject();
  }

  private Stream<ReferralControl> home() {
    return Stream.of(detail(FamilyFields.ADDRESS), detail(UNSAFE));
  }

  /** Returns the questions about a relative who is not a subject. */
  List<ReferralControl> asRelative() {
    return Stream.of(
            Stream.of(fullName(prefix(), FamilyFields.NAME).unmarked()),
            linkControls(RELATIONSHIP).stream(),
            Stream.of(
                detail(FamilyFields.BORN),
                detail(FamilyFields.UNBORN_FIELD),
                detail(FamilyFields.HOUSEHOLD)),
            home())
        .flatMap(Function.identity())
        .toList();
  }

  /** Returns the rest of a subject's facts, which go under "What happened". */
  List<ReferralControl> otherFacts() {
    return factControls()
        .filter(fact -> form.family().isEmpty() || !(MAIN.contains(fact.role()) || isDetail(fact)))
        .toList();
  }
}
