package org.candour.deploy.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.PublicReferralCommand.PersonChoice;
import org.candour.application.common.command.PublicReferralCommand.PersonChoice.Place;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.engine.cases.PublicReferralRules;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.SubjectFields;
import org.candour.engine.referrals.ReferredPerson;
import org.candour.web.cases.referral.FilledReferralForm;

/**
 * A referral of two people who already have a case, with a sister, and a mother at a refuge. It
 * also names a half-sister, who has a case that names nobody else. Each typed detail has a unique
 * word, so the same referral can be sent by every route in one partnership.
 */
final class RoutedReferral {

  /** How a referral arrives, and what becomes of it. */
  enum Route {
    SIGNED_IN,
    WAITING,
    DECLINED,
    ACCEPTED,
    LED_ELSEWHERE,
    /** Added to its subjects' case, whose family is left as it is. */
    ADDED,
    /** Added to its subjects' case, whose family gains its relatives. */
    ADDED_WITH_RELATIVES,
    /** Added to the half-sister's case, which gains its subjects. */
    ADDED_WITH_SUBJECTS
  }

  /** Relatives whom unrelated families seem to have in common. */
  private static final List<Map<String, Value>> NAMESAKES =
      List.of(named("Sarah Jones", "maternal-grandmother"), named("Not known", "father"));

  /** What was typed, by what it is. */
  final Map<String, String> details = new TreeMap<>();

  final String earlierCase;
  final String halfSistersCase;

  /** The case that has the referral, if one does. */
  Optional<String> inCase = Optional.empty();

  /** Its reference, if it came through the public form. */
  Optional<String> receipt = Optional.empty();

  private final World world;
  private final ReviewType type;
  private final Random letters;
  private final TenantUser manager;
  private final String agency;
  private final String halfSister;

  RoutedReferral(World world, ReviewType type, Random letters) {
    this.world = world;
    this.type = type;
    this.letters = letters;
    manager = world.manager();
    agency = new PublicReferralRules(world.framework()).agencies(type).get(0).id();
    earlierCase = refer(aboutSubjects());
    halfSister = word() + " " + word();
    halfSistersCase = refer(about(new Value.Text(halfSister), List.of()));
  }

  /** Opens a case about a stranger whose relatives have the names of some in every referral. */
  String referNamesakes() {
    return refer(about(new Value.Text(word() + " " + word()), NAMESAKES));
  }

  /** Opens a case about a stranger whose father lives at the mother's refuge. */
  String referHousemate() {
    Map<String, Value> father = new HashMap<>(named(word() + " " + word(), "father"));
    father.put(FamilyFields.ADDRESS, new Value.Text(address("mother")));
    return refer(about(new Value.Text(word() + " " + word()), List.of(father)));
  }

  /** Returns the policy's type of review that another area leads, if it has one. */
  static Optional<ReviewType> ledElsewhere(World world) {
    return world.reviewTypes().stream().filter(ReviewType::isLedElsewhere).findFirst();
  }

  void send(Route route) {
    ReferralCommand.Refer referral =
        FilledReferralForm.submit(world.framework(), inFull(), world.clock().instant());
    if (route == Route.SIGNED_IN) {
      inCase = Optional.of(refer(referral));
      return;
    }
    String reference = sendInPublic(world, referral);
    receipt = Optional.of(reference);
    switch (route) {
      // Whoever declines a referral may not also erase from it.
      case DECLINED ->
          decide(
              world.cast().user(world.cast().addUnitReader()),
              new PublicReferralCommand.DeclineReferral(
                  reference, details.get("subject") + " has a case."));
      case ACCEPTED ->
          decide(manager, new PublicReferralCommand.AcceptReferral(reference, Optional.empty()));
      case ADDED -> decide(manager, new PublicReferralCommand.AddReferral(reference, earlierCase));
      case LED_ELSEWHERE -> {
        ReviewType elsewhere = ledElsewhere(world).orElseThrow();
        Map<String, Value> answers =
            world.answers().to(elsewhere.referral().questions(), "", new Facts(referral.facts()));
        decide(
            manager,
            new PublicReferralCommand.AcceptAsLedElsewhere(reference, elsewhere.id(), answers));
      }
      case ADDED_WITH_RELATIVES ->
          add(earlierCase, Map.of(0, Family.SUBJECT, 1, Family.relativeId(1)));
      case ADDED_WITH_SUBJECTS -> add(halfSistersCase, Map.of(2, Family.SUBJECT));
      default -> {}
    }
  }

  /** Sends a referral through the public form, and returns its reference. */
  static String sendInPublic(World world, ReferralCommand.Refer referral) {
    return Attempts.result(
            world
                .services()
                .publicForm()
                .send(
                    world.framework().partnership().value(),
                    referral,
                    ReferralFileStore.Uploads.of(List.of())))
        .reference();
  }

  /**
   * Adds the referral to a case with all its people.
   *
   * @param existing the ids of those who are already in the case, by their place in the referral
   */
  private void add(String reference, Map<Integer, String> existing) {
    List<PersonChoice> people = new ArrayList<>();
    for (ReferredPerson person :
        world
            .casework()
            .referralInbox()
            .view(manager, receipt.orElseThrow())
            .flatMap(view -> view.sent())
            .orElseThrow()
            .people()) {
      Optional<String> member = Optional.ofNullable(existing.get(person.position()));
      Place asReferred = person.facts().isPresent() ? Place.SUBJECT : Place.RELATIVE;
      people.add(
          new PersonChoice(
              PersonChoice.idAt(person.position()),
              member.isPresent() ? Place.EXISTING : asReferred,
              member,
              Optional.empty()));
    }
    decide(
        manager,
        new PublicReferralCommand.AddReferral(receipt.orElseThrow(), reference, people, List.of()));
  }

  private void decide(TenantUser by, PublicReferralCommand.OnReferral command) {
    inCase =
        Attempts.submit(options -> world.casework().referralInbox().execute(by, command, options))
            .caseReference();
  }

  private String refer(ReferralCommand.Refer referral) {
    String reference = world.refer(referral);
    world.openCase(manager, reference);
    return reference;
  }

  private ReferralCommand.Refer aboutSubjects() {
    ReferralCommand.Refer first = about(name("subject"), List.of());
    return new ReferralCommand.Refer(
        type.id(), agency, first.facts(), first.answers(), family(first.facts(), List.of()));
  }

  private ReferralCommand.Refer about(Value name, List<Map<String, Value>> relatives) {
    return about(world, type, name, relatives);
  }

  static ReferralCommand.Refer about(
      World world, ReviewType type, Value name, List<Map<String, Value>> relatives) {
    String agency = new PublicReferralRules(world.framework()).agencies(type).get(0).id();
    Answers same = new Answers(new Dice(new Random(1)), world.clock().today());
    Map<String, Value> facts = new HashMap<>(same.facts(world.framework(), type));
    Map<String, Value> answers =
        new HashMap<>(same.to(type.referral().questions(), "", new Facts(facts)));
    for (String fact : type.referral().facts()) {
      if (world.framework().meanings().of(fact) == Meaning.SUBJECT_NAME) {
        facts.put(fact, name);
        answers.replace(fact, name);
      } else if (world.framework().meanings().of(fact) == Meaning.SUBJECT_OTHER_NAMES) {
        facts.replace(fact, name);
        answers.replace(fact, name);
      }
    }
    return new ReferralCommand.Refer(
        type.id(), agency, facts, answers, ReferralCommand.ReferredFamily.of(Map.of(), relatives));
  }

  private ReferralCommand.Refer inFull() {
    ReferralCommand.Refer referral = aboutSubjects();
    Map<String, Value> answers = new HashMap<>(referral.answers());
    answers.put(Referrer.NAME, name("referrer"));
    answers.put(Referrer.EMAIL, new Value.Text(word() + "@example.org"));
    answers.put(Referrer.TELEPHONE, new Value.Text("01632 960 555"));
    type.referral().askedQuestions().stream()
        .filter(
            question ->
                question.field().kind() == FieldKind.NARRATIVE
                    && question.applies("", new Facts(referral.facts())))
        .forEach(
            question ->
                answers.put(question.field().id(), name("answer " + question.field().id())));
    List<Map<String, Value>> relatives =
        new ArrayList<>(
            List.of(
                named(halfSister, "sister"), relative("sister", false), relative("mother", true)));
    relatives.addAll(NAMESAKES);
    return new ReferralCommand.Refer(
        type.id(), agency, referral.facts(), answers, family(referral.facts(), relatives));
  }

  private Optional<ReferralCommand.ReferredFamily> family(
      Map<String, Value> facts, List<Map<String, Value>> relatives) {
    Map<String, Value> own = new HashMap<>(facts);
    own.keySet()
        .retainAll(
            new SubjectFields(world.framework())
                .askedBy(List.of(type)).stream().map(Field::id).toList());
    List<Map<String, Value>> people = new ArrayList<>(relatives);
    people.add(0, Map.of(FamilyFields.NAME, name("other subject")));
    return Optional.of(new ReferralCommand.ReferredFamily(Map.of(), people, Map.of(0, own)));
  }

  static Map<String, Value> named(String name, String relationship) {
    return Map.of(
        FamilyFields.NAME,
        new Value.Text(name),
        FamilyFields.RELATIONSHIP,
        new Value.Choice(relationship));
  }

  private Map<String, Value> relative(String relationship, boolean unsafe) {
    return Map.of(
        FamilyFields.NAME,
        name(relationship),
        FamilyFields.RELATIONSHIP,
        new Value.Choice(relationship),
        FamilyFields.ADDRESS,
        new Value.Text(address(relationship)),
        FamilyFields.DO_NOT_CONTACT,
        new Value.YesNo(unsafe));
  }

  private String address(String whose) {
    return details.computeIfAbsent(whose + "'s address", unused -> "3 " + word() + " Lane");
  }

  private Value name(String whose) {
    return new Value.Text(details.computeIfAbsent(whose, unused -> word() + " " + word()));
  }

  private String word() {
    return word(letters);
  }

  /** {@link UniqueWords} are so alike that a search would take one for a misspelling of another. */
  static String word(Random letters) {
    return Sentence.capitalise(
        letters.ints(9, 'a', 'z').mapToObj(Character::toString).collect(Collectors.joining()));
  }
}
