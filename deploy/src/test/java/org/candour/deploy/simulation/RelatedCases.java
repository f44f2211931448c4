package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.protections.ProtectionsView.Row;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.NoteCommand;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.ProtectionEvent.Ground;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.engine.cases.PublicReferralRules;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;

/**
 * Two related cases and a waiting referral, with nothing protected. The first case has a mother's
 * address, a police answer and a police file, and both cases repeat them. A test then sets one
 * {@link Safeguard}, so that no other can conceal its failure.
 */
final class RelatedCases {
  static final String MOTHER = Family.relativeId(1);
  private static final String REVIEW = "review-1";
  private static final String STEP = "agency-information";
  private static final String POLICE = "tvp";
  private static final String ASKED = "mkcc";
  private static final String REFUSED = "(?s).*(restricted|address|withheld).*";
  private static final Value YES = new Value.YesNo(true);

  /** What a protection can hide. Each has a unique word. */
  enum Secret {
    ADDRESS,
    ANSWER,
    FILE,
    CHILD
  }

  enum Reader {
    MANAGER,
    SCRUTINEER,
    /** A full reader who makes no decision. */
    GUEST,
    /** The contact at an agency that is asked for a return. */
    AGENCY,
    /** A member of the business unit, and the one who can have a conflict of interest. */
    COLLEAGUE
  }

  enum Where {
    ORIGINAL,
    RELATED,
    WAITING_REFERRAL
  }

  /** A secret that somebody finds in one view or document. */
  record Sighting(Reader reader, Where where, String place, Secret secret) {}

  /** A partnership and its readers, which many pairs of cases can share. */
  record Setting(
      World world,
      Observations observations,
      Map<Reader, PersonId> people,
      Random letters,
      boolean makesPacks) {
    static Setting of(World world, InstallationFixture installation, boolean makesPacks) {
      Attempts.submit(
          options -> world.casework().referralInbox().turn(world.manager(), true, options));
      return new Setting(
          world,
          new Observations(world, installation),
          Map.of(
              Reader.MANAGER, world.manager().person(),
              Reader.SCRUTINEER, new Readers(world).scrutineer().orElseThrow().person(),
              Reader.GUEST, world.cast().addContact(ASKED),
              Reader.AGENCY, world.cast().contacts(ASKED).get(0),
              Reader.COLLEAGUE, world.cast().addUnitReader()),
          new Random(1),
          makesPacks);
    }

    TenantUser user(Reader reader) {
      return world.cast().user(people.get(reader));
    }
  }

  final String original;
  private final Setting setting;
  private final World world;
  private final TenantUser manager;
  private final TenantUser police;
  private final Ground ground;
  private final Map<Secret, String> words = new TreeMap<>();
  private final Map<Where, String> references = new TreeMap<>();
  private final Map<String, Value> mother;
  private final String child;
  final long file;

  /** Opens only the first case, in which nothing is repeated yet. */
  RelatedCases(Setting setting, Ground ground) {
    this.setting = setting;
    this.ground = ground;
    world = setting.world();
    manager = world.manager();
    police = world.cast().user(world.cast().contacts(POLICE).get(0));
    Stream.of(Secret.values()).forEach(secret -> words.put(secret, word()));
    child = name(words.get(Secret.CHILD));
    mother = motherAt(address());
    original = open(Where.ORIGINAL, child, mother);
    file = attach(police, inReturn(), words.get(Secret.FILE) + ".txt");
    ProtectedCase.sendReturn(world, original, visit() + " " + sentence());
  }

  /** Repeats the secrets in the first case, and opens the related case and the referral. */
  RelatedCases spread() {
    repeatIn(original);
    attachCopy(original);
    Map<String, Value> relative =
        switch (ground) {
          case SAME_PERSON -> mother;
          case SAME_HOUSE -> motherAt(address());
          case LINK -> motherAt("8 " + word() + " Road");
        };
    String related = open(Where.RELATED, name(words.get(Secret.CHILD) + "a"), relative);
    if (ground == Ground.LINK) {
      Attempts.submit(
          world.casework().caseLinks()::execute,
          manager,
          related,
          new CaseLinkCommand.LinkCase(original, CaseLinkEvent.Relation.SAME_INCIDENT));
    }
    ProtectedCase.sendReturn(world, related, visit());
    repeatIn(related);
    attachCopy(related);
    references.put(Where.WAITING_REFERRAL, referInPublic());
    return this;
  }

  String reference(Where where) {
    return references.get(where);
  }

  String address() {
    return "3 " + words.get(Secret.ADDRESS) + " Lane";
  }

  private String visit() {
    return "We called at " + address() + ".";
  }

  private String direction() {
    return "Go to " + address() + " today.";
  }

  String sentence() {
    return "The lodger " + words.get(Secret.ANSWER) + " was seen on the stairs.";
  }

  /** Sets one protection in the first case, as a person would. */
  void set(Safeguard safeguard) {
    Runnable act =
        switch (safeguard) {
          case DO_NOT_CONTACT -> () -> changeMother(Map.of(FamilyFields.DO_NOT_CONTACT, YES));
          case HIDDEN_ADDRESS -> () -> changeMother(Map.of(FamilyFields.HIDE_ADDRESS, YES));
          case SAFETY_WARNING -> this::warn;
          case RESTRICTED_ANSWER -> () -> restrict(Set.of(ProtectedCase.QUESTION), Set.of());
          case RESTRICTED_FILE -> () -> restrict(Set.of(), Set.of(file));
          case CONFLICT -> this::declareConflict;
        };
    act.run();
  }

  void changeMother(Map<String, Value> details) {
    execute(Where.ORIGINAL, new FamilyCommand.ChangeFamilyMember(MOTHER, details));
  }

  void execute(Where where, CaseCommand command) {
    world.execute(manager, reference(where), command);
  }

  List<Row> rows(Where where) {
    return world.casework().protections().view(manager, reference(where)).orElseThrow().rows();
  }

  void review(Where where, ProtectionCommand command) {
    Attempts.submit(world.casework().protections()::execute, manager, reference(where), command);
  }

  /** Lifts one case's rows in turn. Lifting one may end another, such as a mark and its address. */
  void liftEveryRow(Where where) {
    for (Row row : rows(where)) {
      if (rows(where).stream().anyMatch(left -> left.key().equals(row.key()))) {
        review(where, new ProtectionCommand.LiftProtection(row.key(), "A mistake.", List.of()));
      }
    }
    assertThat(rows(where)).as("the rows that are left in %s", where).isEmpty();
  }

  /** Returns what the readers find in every view, document and file of these records. */
  Set<Sighting> read(Collection<Reader> readers, Where... records) {
    Set<Sighting> found = new HashSet<>();
    for (Reader reader : readers) {
      for (Where where : records) {
        textsFor(setting.user(reader), where)
            .forEach(
                (place, text) ->
                    words.keySet().stream()
                        .filter(secret -> text.contains(words.get(secret)))
                        .forEach(secret -> found.add(new Sighting(reader, where, place, secret))));
      }
    }
    return found;
  }

  /** Returns what is found in every record by those from whom a protection hides most. */
  Set<Sighting> read(Safeguard safeguard) {
    return read(safeguard.outsiders(), Where.values());
  }

  private Map<String, String> textsFor(TenantUser user, Where where) {
    String reference = reference(where);
    if (where == Where.WAITING_REFERRAL) {
      return Map.of(
          "referral",
          world
              .casework()
              .referralInbox()
              .view(user, reference)
              .flatMap(PublicReferralView::sent)
              .map(sent -> sent.parts().toString())
              .orElse(""));
    }
    Map<String, String> texts = setting.observations().of(user.person(), reference);
    texts.put("files", setting.observations().files(user, reference));
    return texts;
  }

  private String open(Where where, String name, Map<String, Value> relative) {
    String reference =
        world.refer(
            new ReferralCommand.Refer(
                "child-rapid-review",
                POLICE,
                Map.of("subject", new Value.Choice("child"), "subject-name", new Value.Text(name)),
                Map.of("reason", new Value.Text(word()))));
    references.put(where, reference);
    execute(where, new FamilyCommand.AddRelative(relative));
    ProtectedCase.requestReturns(world, reference);
    ProtectedCase.admit(world, setting.people().get(Reader.GUEST), reference);
    return reference;
  }

  /** Repeats the address and the answer in a note, an action and the report, and makes a pack. */
  private void repeatIn(String reference) {
    String text = repeatInNote(reference);
    ProtectedCase.saveAnalysis(world, reference, text);
    if (!agreeAction(reference, text)) {
      // The pack prints the actions, so one must still hold the sentence that is not protected.
      Stream.of(direction(), sentence()).forEach(part -> agreeAction(reference, part));
    }
    if (setting.makesPacks()) {
      world.makePack(reference, REVIEW);
    }
  }

  /** Returns false if the action is refused for repeating protected words. */
  private boolean agreeAction(String reference, String text) {
    try {
      ProtectedCase.agreeAction(world, reference, text);
      return true;
    } catch (Attempts.Refusal refusal) {
      assertThat(refusal).as("only protected words are refused").hasMessageMatching(REFUSED);
      return false;
    }
  }

  /** Returns the text of the note. */
  String repeatInNote(String reference) {
    String text = direction() + " " + sentence();
    Attempts.submit(
        world.casework().sharedNotes()::add, manager, reference, new NoteCommand.AddCaseNote(text));
    return text;
  }

  private String referInPublic() {
    ReviewType type =
        new PublicReferralRules(world.framework()).types(world.clock().today()).get(0);
    ReferralCommand.Refer about =
        RoutedReferral.about(world, type, new Value.Text(child), List.of(mother));
    Map<String, Value> answers = new HashMap<>(about.answers());
    answers.put(Referrer.NAME, new Value.Text(name(word())));
    answers.put(Referrer.EMAIL, new Value.Text(word() + "@example.org"));
    answers.put(Referrer.TELEPHONE, new Value.Text("01632 960 555"));
    return RoutedReferral.sendInPublic(
        world,
        new ReferralCommand.Refer(
            type.id(), about.agency(), about.facts(), answers, about.family()));
  }

  private Map<String, Value> motherAt(String address) {
    Map<String, Value> details = new HashMap<>(RoutedReferral.named(name(word()), "mother"));
    LocalDate born = LocalDate.of(1970, 1, 1).plusDays(setting.letters().nextInt(10_000));
    details.put(FamilyFields.BORN, new Value.Moment(new OnDate(born)));
    details.put(FamilyFields.ADDRESS, new Value.Text(address));
    return details;
  }

  private AttachmentTarget inReturn() {
    return new AttachmentTarget.InCase(
        original, Optional.of(new ReviewStepKey(REVIEW, STEP)), Optional.of(POLICE));
  }

  void attachCopy(String reference) {
    attach(manager, new AttachmentTarget.InCase(reference), "copy.txt");
  }

  private long attach(TenantUser user, AttachmentTarget target, String name) {
    return Attempts.result(world.attach(user, target, name, words.get(Secret.FILE))).sequence();
  }

  private void warn() {
    execute(
        Where.ORIGINAL,
        new ContactCommand.ChangeContactDetails(
            MOTHER, Map.of(ContactFields.SAFETY_WARNING, new Value.Text("Never visit alone."))));
  }

  private void restrict(Set<String> questions, Set<Long> files) {
    Attempts.submit(
        world.casework().returnRequests()::change,
        police,
        original,
        new ReturnChangeCommand.RestrictReturn(REVIEW, STEP, POLICE, questions, files));
  }

  private void declareConflict() {
    Attempts.submit(
        world.casework().access()::execute,
        manager,
        original,
        new AccessCommand.DeclareConflict(setting.people().get(Reader.COLLEAGUE), "An uncle."));
  }

  private String name(String first) {
    return first + " " + word();
  }

  private String word() {
    return RoutedReferral.word(setting.letters());
  }
}
