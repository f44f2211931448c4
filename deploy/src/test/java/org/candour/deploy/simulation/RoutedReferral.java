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
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.SubjectFields;

/**
 * A referral of two people who already have a case, with a sister, and a mother at a refuge. Each
 * typed detail has a unique word, so the same referral can be sent by every route in one
 * partnership.
 */
final class RoutedReferral {

  /** How a referral arrives, and what becomes of it. */
  enum Route {
    SIGNED_IN,
    WAITING,
    DECLINED,
    ACCEPTED,
    ADDED
  }

  /** What was typed, by what it is. */
  final Map<String, String> details = new TreeMap<>();

  final String earlierCase;

  /** The case that has the referral, if one does. */
  Optional<String> inCase = Optional.empty();

  /** Its reference, if it came through the public form. */
  Optional<String> receipt = Optional.empty();

  private final World world;
  private final ReviewType type;
  private final Random letters;
  private final TenantUser manager;
  private final String agency;

  RoutedReferral(World world, ReviewType type, Random letters) {
    this.world = world;
    this.type = type;
    this.letters = letters;
    manager = world.cast().manager();
    agency = new PublicReferralRules(world.framework()).agencies(type).get(0).id();
    earlierCase = refer(aboutSubject());
  }

  void send(Route route) {
    ReferralCommand.Refer referral = inFull();
    if (route == Route.SIGNED_IN) {
      inCase = Optional.of(refer(referral));
      return;
    }
    String reference =
        Attempts.result(
                world
                    .services()
                    .publicForm()
                    .send(
                        world.framework().partnership().value(),
                        referral,
                        ReferralFileStore.Uploads.of(List.of())))
            .reference();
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
      default -> {}
    }
  }

  private void decide(TenantUser by, PublicReferralCommand.OnReferral command) {
    inCase =
        Attempts.submit(options -> world.casework().referralInbox().execute(by, command, options))
            .caseReference();
  }

  private String refer(ReferralCommand.Refer referral) {
    String reference =
        Attempts.submit(options -> world.casework().cases().refer(manager, referral, options))
            .reference();
    world.openCase(manager, reference);
    return reference;
  }

  private ReferralCommand.Refer aboutSubject() {
    Answers same = new Answers(new Dice(new Random(1)), world.clock().today());
    Map<String, Value> facts = new HashMap<>(same.facts(world.framework(), type));
    Map<String, Value> answers =
        new HashMap<>(same.to(type.referral().questions(), "", new Facts(facts)));
    for (String fact : type.referral().facts()) {
      if (world.framework().meanings().of(fact) == Meaning.SUBJECT_NAME) {
        facts.put(fact, name("subject"));
        answers.replace(fact, name("subject"));
      }
    }
    return new ReferralCommand.Refer(type.id(), agency, facts, answers, family(facts, List.of()));
  }

  private ReferralCommand.Refer inFull() {
    ReferralCommand.Refer referral = aboutSubject();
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
        List.of(relative("sister", false), relative("mother", true));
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

  private Map<String, Value> relative(String relationship, boolean unsafe) {
    String address = "3 " + word() + " Lane";
    details.put(relationship + "'s address", address);
    return Map.of(
        FamilyFields.NAME,
        name(relationship),
        FamilyFields.RELATIONSHIP,
        new Value.Choice(relationship),
        FamilyFields.ADDRESS,
        new Value.Text(address),
        FamilyFields.DO_NOT_CONTACT,
        new Value.YesNo(unsafe));
  }

  private Value name(String whose) {
    return new Value.Text(details.computeIfAbsent(whose, unused -> word() + " " + word()));
  }

  /** {@link UniqueWords} are so alike that a search would take one for a misspelling of another. */
  private String word() {
    return Sentence.capitalise(
        letters.ints(9, 'a', 'z').mapToObj(Character::toString).collect(Collectors.joining()));
  }
}
