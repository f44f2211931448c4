package org.candour.web.cases.referral;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.FamilyPermissions;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.PublicReferralCommand.ContactWarning;
import org.candour.application.common.command.PublicReferralCommand.PersonChoice;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Relationship;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Asks what becomes of a referral's people when it joins a case, and about warnings. */
public record AddReferralForm(String referral, SentReferral sent, CaseView target) {
  private static final String WARNINGS = "warnings";

  /** Someone in the referral or in the case. */
  public record Person(String id, FamilyMember member, String description, boolean inCase) {
    static Person of(String id, FamilyMember member, Family family, boolean inCase) {
      return new Person(
          id,
          member,
          family.nameWithRelationship(member)
              + member.identity().born().map(", born "::concat).orElse(""),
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

    Control<String> warning() {
      return Control.narrative(id + "-warning", "The safety warning");
    }
  }

  public String caseTitle() {
    return CaseHeader.name(target);
  }

  public String back() {
    return ReferralUrls.referral(target.caller(), referral);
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

  /** Suggests who is already in the case, where only one person there has the same name. */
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
                form ->
                    new FormPage(
                        "cases/referral/add.vm",
                        CaseHeader.subpage(target, "Add a referral"),
                        this))
            .controls(referred().stream().map(Person::place).toList())
            .controls(
                Control.choice(
                        WARNINGS,
                        List.of("yes", "no"),
                        "Select yes if the referral warns about contact with anyone")
                    .onlyIf(data -> !living().isEmpty()))
            .controls(living().stream().map(Person::warning).toList())
            .check(this::warningErrors);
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

  PublicReferralCommand.AddReferral command(FormData data) {
    return new PublicReferralCommand.AddReferral(
        referral,
        target.reference(),
        referred().stream().map(person -> choice(person, data)).toList(),
        warnings(data));
  }

  private static PersonChoice choice(Person person, FormData data) {
    String id = person.id();
    PersonChoice.Place place = person.place().get(data);
    return switch (place) {
      case EXISTING ->
          new PersonChoice(id, place, Control.text(id + "-same").find(data), Optional.empty());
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
        .map(
            person ->
                new ContactWarning(
                    person.id(),
                    data.is(person.id() + "-no-contact", "yes"),
                    person.warning().find(data)))
        .filter(warning -> warning.doNotContact() || warning.safetyWarning().isPresent())
        .toList();
  }

  private List<Person> namesakes(Person person) {
    return inCase()
        .filter(other -> person.member().name().filter(other.name()::equalsIgnoreCase).isPresent())
        .toList();
  }

  /** Describes the dates that differ from those of someone in the case with the same name. */
  public List<String> differences(Person person) {
    List<String> differences = new ArrayList<>();
    for (Person known : namesakes(person)) {
      Map<String, Value> held = dates(known.member(), target.assessment().facts());
      dates(person.member(), sent.facts())
          .forEach(
              (what, date) -> {
                String before =
                    Optional.ofNullable(held.get(what)).map(Value::displayText).orElse("no date");
                if (!before.equals(date.displayText())) {
                  differences.add(
                      "The referral gives %s as the %s for %s. The case has %s. If the referral is right, change the case after you add it."
                          .formatted(date.displayText(), what, known.name(), before));
                }
              });
    }
    return differences;
  }

  private static Map<String, Value> dates(FamilyMember member, Facts facts) {
    Map<String, Value> dates = new LinkedHashMap<>();
    member.born().ifPresent(date -> dates.put("date of birth", date));
    member.diedOn().ifPresent(date -> dates.put("date of death", date));
    Optional.ofNullable(facts.statedBySubject().get(member.id()))
        .flatMap(own -> own.dateOf(Meaning.INCIDENT_DATE))
        .ifPresent(date -> dates.put("date of the incident", date));
    dates
        .values()
        .removeIf(
            date -> !(date.open() instanceof Value.Moment || date.open() instanceof Value.Partly));
    return dates;
  }

  private static boolean warnsOfUnlisted(FormData data) {
    return data.is("unlisted", "yes");
  }

  /** Returns the page that follows: the case, or the form to add whoever the warning is about. */
  String next(FormData data) {
    return CaseHeader.url(target.caller(), target.reference())
        + (warnsOfUnlisted(data) && FamilyPermissions.canChange(target) ? "/family/add" : "");
  }

  FlashMessage message(FormData data) {
    return warnsOfUnlisted(data) ? FlashMessage.WARNING_TO_ADD : FlashMessage.REFERRAL_ADDED;
  }
}
