package org.candour.web.cases.referral;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.FamilyPermissions;
import org.candour.application.cases.referral.PersonMerge;
import org.candour.application.cases.referral.PersonMerge.Conflict;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.PublicReferralCommand.ContactWarning;
import org.candour.application.common.command.PublicReferralCommand.PersonChoice;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.time.PartialDate;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Relationship;
import org.candour.engine.protections.PersonWarnings;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.summary.ReviewConcepts;
import org.candour.engine.validation.Journal;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.HideAddressQuestion;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Asks what becomes of a referral's people when it joins a case, and about warnings. */
public record AddReferralForm(
    String referral, SentReferral sent, CaseView target, JoiningSource source) {
  private static final String WARNINGS = "warnings";

  /** Creates the form for a referral on the waiting list. */
  public AddReferralForm(String referral, SentReferral sent, CaseView target) {
    this(
        referral,
        sent,
        target,
        JoiningSource.of(
            ReferralUrls.referral(target.caller(), referral),
            ReferralUrls.referral(target.caller(), referral) + "/add",
            Optional.empty()));
  }

  /** Returns the safety warnings in a form that can no longer be sent. */
  static List<String> typedWarnings(FormData data) {
    return data.carried().stream()
        .filter(field -> field.name().endsWith("-warning") && !field.value().isBlank())
        .map(FormData.HiddenField::value)
        .toList();
  }

  /** Someone in the referral or in the case. */
  public record Person(String id, FamilyMember member, String description, boolean inCase) {
    static Person of(String id, FamilyMember member, Family family, boolean inCase) {
      return new Person(
          id,
          member,
          family.nameWithRelationship(member) + member.birth().map(", "::concat).orElse(""),
          inCase);
    }

    public String name() {
      return member.name().orElse("this person");
    }

    public boolean doNotContact() {
      return member.doNotContact();
    }

    Option option() {
      return new Option(id, description + (inCase ? "" : ", in the referral"));
    }

    Control<PersonChoice.Place> place() {
      return Control.choice(
          id, List.of(PersonChoice.Place.values()), Enum::name, "Select what to do with " + name());
    }

    public HideAddressQuestion hideAddress() {
      return new HideAddressQuestion(id + "-hide-address", PersonWarnings.NONE);
    }

    Control<String> warning() {
      return Control.narrative(id + "-warning", "The safety warning");
    }
  }

  public String caseTitle() {
    return CaseHeader.name(target);
  }

  /** Whether it arrived on an earlier day than the referrals from which the case's dates count. */
  public boolean predatesCase() {
    return source.received().stream()
        .anyMatch(
            received ->
                target.assessment().reviews().stream()
                    .allMatch(review -> received.day().isBefore(review.opened().day())));
  }

  public List<Person> referred() {
    Family family = sent.family();
    List<FamilyMember> members = family.members();
    return IntStream.range(0, members.size())
        .mapToObj(at -> Person.of(PersonChoice.idAt(at), members.get(at), family, false))
        .toList();
  }

  private Stream<Person> inCase() {
    Family family = target.family();
    return Stream.concat(family.subjects().stream(), family.nonSubjects().stream())
        .map(member -> Person.of(member.id(), member, family, true));
  }

  private Stream<Person> everyone() {
    return Stream.concat(inCase(), referred().stream());
  }

  public List<Person> living() {
    return everyone().filter(person -> !person.member().hasDied()).toList();
  }

  public List<Option> members() {
    return inCase().map(Person::option).toList();
  }

  public List<Option> othersThan(String id) {
    return everyone().filter(person -> !person.id().equals(id)).map(Person::option).toList();
  }

  public List<Option> relationships() {
    return Arrays.stream(Relationship.values())
        .map(each -> new Option(each.id(), each.label()))
        .toList();
  }

  /** Suggests who is already in the case, where only one person there has a matching name. */
  FormData suggestions() {
    FormData data = FormData.empty();
    for (Person person : referred()) {
      List<Person> same = namesakes(person);
      if (same.size() == 1) {
        data =
            data.with(person.id(), PersonChoice.Place.EXISTING.name())
                .with(person.id() + "-same", same.get(0).id());
      }
    }
    return data;
  }

  FormFlow flow() {
    FormFlow flow =
        FormFlow.of(
                "cases/referral/add.vm", CaseHeader.subpage(target, "Add a referral"), form -> this)
            .controls(referred().stream().map(Person::place).toList())
            .controls(
                Control.choice(
                        WARNINGS,
                        List.of("yes", "no"),
                        "Select yes if the referral warns about contact with anyone")
                    .onlyIf(data -> !living().isEmpty()))
            .controls(living().stream().map(Person::warning).toList())
            .check(this::conflictErrors)
            .check(this::warningErrors)
            .check(this::addressErrors);
    for (Person person : inCase().toList()) {
      flow = flow.refusalAt(person.id(), person.warning().name());
    }
    return flow;
  }

  private List<FieldError> warningErrors(FormData data) {
    boolean none = warnings(data).isEmpty() && !warnsOfUnlisted(data);
    return data.is(WARNINGS, none ? "yes" : "no")
        ? List.of(
            FieldError.input(
                WARNINGS,
                none
                    ? "Select “Do not contact”, enter a safety warning or select that the person is not listed. If there is none to add, select no"
                    : "You entered a warning. Select yes to keep it, or remove it"))
        : List.of();
  }

  private List<FieldError> addressErrors(FormData data) {
    return living().stream()
        .filter(
            person -> warning(person, data).warns() && person.hideAddress().answer(data).isEmpty())
        .map(person -> person.hideAddress().missing())
        .toList();
  }

  PublicReferralCommand.AddReferral command(FormData data) {
    return new PublicReferralCommand.AddReferral(
        referral,
        target.reference(),
        referred().stream().map(person -> choice(person, data)).toList(),
        warnings(data));
  }

  private PersonChoice choice(Person person, FormData data) {
    String id = person.id();
    PersonChoice.Place place = person.place().get(data);
    return switch (place) {
      case EXISTING ->
          new PersonChoice(
              id,
              place,
              Control.text(id + "-same").find(data),
              Optional.empty(),
              conflicts(person, data).stream()
                  .filter(conflict -> data.is(control(person, conflict, data), "referral"))
                  .map(Conflict::id)
                  .toList());
      case RELATIVE ->
          new PersonChoice(
              id,
              place,
              Control.text(id + "-of").find(data),
              Control.text(id + "-relationship").find(data));
      case SUBJECT, LEFT_OUT -> new PersonChoice(id, place, Optional.empty(), Optional.empty());
    };
  }

  private List<ContactWarning> warnings(FormData data) {
    return everyone()
        .map(person -> warning(person, data))
        .filter(warning -> warning.warns() || warning.hidesAddress())
        .toList();
  }

  private static ContactWarning warning(Person person, FormData data) {
    return new ContactWarning(
        person.id(),
        data.is(person.id() + "-no-contact", "yes"),
        person.warning().find(data),
        person.hideAddress().answer(data));
  }

  private List<Person> namesakes(Person person) {
    return inCase()
        .filter(
            other ->
                person.member().name().filter(other.name()::equalsIgnoreCase).isPresent()
                    || person.member().identity().isSamePerson(other.member().identity()))
        .toList();
  }

  /** Returns where the referral disagrees with the case about whoever the person is said to be. */
  public List<Conflict> conflicts(Person person, FormData data) {
    boolean warned =
        source.hidesAddress()
            || warnings(data).stream().anyMatch(ContactWarning::hidesAddress)
            || WarnedAddresses.in(Journal.of(target.history()), target.frameworks().meanings())
                .hidesAny();
    return sameAs(person, data)
        .map(
            held ->
                new PersonMerge(
                        target.framework(),
                        target.assessment(),
                        held,
                        sent,
                        person.member(),
                        warned)
                    .conflicts())
        .orElse(List.of());
  }

  public String deathNotice(Person person, FormData data) {
    return sameAs(person, data).map(held -> deathNotice(person, held)).orElse("");
  }

  /** Says what the referral adds to the case's record of a death, or that it contradicts it. */
  static String deathNotice(Person person, FamilyMember held) {
    PartialDate any = new PartialDate(LocalDate.MIN, LocalDate.MAX);
    PartialDate given = person.member().diedOn().flatMap(Value::knownDay).orElse(any);
    PartialDate known = held.diedOn().flatMap(Value::knownDay).orElse(any);
    if (!person.member().hasDied()) {
      return "";
    } else if (!held.hasDied()) {
      return "The referral says that " + person.name() + " has died, and the case does not.";
    } else if (given.isBefore(known) || known.isBefore(given)) {
      return "The referral and the case give different dates of death for " + person.name() + ".";
    }
    return given.first().isAfter(known.first()) || given.last().isBefore(known.last())
        ? "The referral gives a fuller date of death for " + person.name() + "."
        : "";
  }

  private Optional<FamilyMember> sameAs(Person person, FormData data) {
    return target
        .family()
        .member(data.text(person.id() + "-same"))
        .filter(held -> data.is(person.id(), PersonChoice.Place.EXISTING.name()));
  }

  /**
   * The name includes whom they are said to be, so that an answer is not applied to someone else.
   */
  public String control(Person person, Conflict conflict, FormData data) {
    return String.join("-", person.id(), data.text(person.id() + "-same"), conflict.id());
  }

  private List<FieldError> conflictErrors(FormData data) {
    List<FieldError> errors = new ArrayList<>();
    for (Person person : referred()) {
      for (Conflict conflict : conflicts(person, data)) {
        String control = control(person, conflict, data);
        if (data.text(control).isEmpty()) {
          errors.add(
              FieldError.input(
                  control,
                  "Select which answer to “"
                      + conflict.label()
                      + "” is right for "
                      + person.name()));
        }
      }
    }
    return errors;
  }

  private static boolean warnsOfUnlisted(FormData data) {
    return data.is("unlisted", "yes");
  }

  /** Whether no review would consider it, or it is for one that must be held and is missing. */
  private boolean needsItsReview() {
    String type = sent.referral().type();
    List<ReviewStatus> reviews = target.assessment().standingReviews();
    return reviews.stream().allMatch(review -> review.ended().isPresent())
        || (sent.framework()
                .pathway(type)
                .filter(asked -> asked.concept().equals(ReviewConcepts.ALWAYS_HELD))
                .isPresent()
            && reviews.stream().noneMatch(review -> review.type().id().equals(type)));
  }

  /** Returns the page that follows: the case, unless a person or a review has still to be added. */
  String next(FormData data) {
    return CaseHeader.url(target)
        + switch (message(data)) {
          case WARNING_TO_ADD, WARNING_AND_REVIEW ->
              FamilyPermissions.canChange(target) ? "/family/add" : "";
          case REVIEW_TO_OPEN -> "/reviews/open";
          default -> "";
        };
  }

  FlashMessage message(FormData data) {
    if (warnsOfUnlisted(data)) {
      return needsItsReview() ? FlashMessage.WARNING_AND_REVIEW : FlashMessage.WARNING_TO_ADD;
    }
    return needsItsReview() ? FlashMessage.REVIEW_TO_OPEN : FlashMessage.REFERRAL_ADDED;
  }
}
