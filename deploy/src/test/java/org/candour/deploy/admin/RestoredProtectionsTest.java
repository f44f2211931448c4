package org.candour.deploy.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.childReferral;
import static org.candour.deploy.fixture.Commands.doStepFor;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.nameAgency;
import static org.candour.deploy.fixture.Values.YES;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.referrerAt;
import static org.candour.deploy.fixture.Values.words;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.cases.referral.PublicReferralService;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CompleteRestoreTask;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.journal.RecoveryLog;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.LostPeriod;
import org.candour.application.people.InitialAppointmentService;
import org.candour.application.records.audittrail.RestoreRecovery;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.application.work.worklist.RestoreTaskService;
import org.candour.deploy.fixture.CaseworkFixture;
import org.candour.deploy.fixture.TestNode;
import org.candour.domain.body.Actor;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AccessEvent.RepresentativeRemoved;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.ReturnEvent.ReturnRestricted;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.contacts.Suspicion;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.protections.PersonMarks;
import org.candour.engine.validation.Journal;
import org.candour.persistence.backup.ServiceStorage;
import org.candour.proof.ByteString;
import org.candour.proof.SigningKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The clock is the real one, because a backup is dated by it. */
@Tag("database")
@DisplayName("A restore reopens nothing silently")
class RestoredProtectionsTest {
  private static final PartnershipId NORTH = new PartnershipId("north");
  private static final TenantUser MO = user("mo");
  private static final SigningKey KEY = SigningKey.generate();
  private static final String MOTHER = Family.relativeId(1);
  private static final String RETURN_AND_MATTER =
      """
          returns:
            duty: Return sent
            who: each involved agency
            rule: NS-G-01
            asks: { known: { name: What do you know?, takes: text } }
      annual:
        name: Annual report
        rule: NS-G-01
        matter: yes
        concept: risk
        referral: { rule: NS-G-01 }
        reference prefix: ANNUAL
        register: Annual reports
        steps:
          write: { duty: Report written, who: manager, rule: NS-G-01 }
      """;

  private static Node live;
  private static Path backup;
  private static String kept;
  private static String sibling;
  private static String neighbour;
  private static String lost;
  private static String lostMatter;
  private static String waiting;

  /** The services of one node. Each has its own handle on the directory. */
  private record Node(InstallationFixture installation, Store store, Casework casework)
      implements CaseworkFixture {
    static Node on(InstallationFixture installation) {
      return using(installation, installation.store().loggingTo(installation.headsFolder()));
    }

    static Node using(InstallationFixture installation, Store store) {
      return new Node(installation, store, new Casework(store, cache(), InstantSource.system()));
    }

    TreeHeadSigner signer() {
      return new TreeHeadSigner(store, KEY, installation.headsFolder(), InstantSource.system());
    }

    void sign() {
      assertThat(signer().signIfChanged(NORTH).refused()).isEmpty();
    }

    String refer() {
      return refer("Nia Alder");
    }

    String refer(String child) {
      return refer(MO, childReferral("appraisal", child)).reference();
    }

    String openMatter() {
      return openMatter(MO, "annual", Map.of("title", words("The year")));
    }

    void record(CaseCommand command) {
      onCase(MO, kept, command);
    }

    void access(String reference, AccessCommand command) {
      onAccess(MO, reference, command);
    }

    void conflict(String reference, String person) {
      access(reference, new AccessCommand.DeclareConflict(new PersonId(person), "Her uncle."));
    }

    void people(PeopleCommand command) {
      onPeople(MO, command);
    }

    AppointmentStatus appointment(String person) {
      return casework.people().view(MO, Optional.empty()).orElseThrow().roster().held().stream()
          .filter(held -> held.appointment().person().value().equals(person))
          .findFirst()
          .orElseThrow();
    }

    List<JournalEntry> history(String reference) {
      return view(MO, reference).history();
    }

    Outcome<CaseView> eraseName(String reference) {
      var names =
          history(reference).stream()
              .filter(entry -> entry.event().answers().containsKey("child-name"))
              .map(entry -> new ErasureCommand.Erase.Answer(entry.sequence(), "child-name"))
              .toList();
      return casework
          .cases()
          .execute(
              MO,
              reference,
              new ErasureCommand.Erase(names, "They asked."),
              NOW.withKey(Optional.of("erase-" + reference)));
    }

    List<String> readers() {
      return managers().filter(person -> casework.access().hasAccess(user(person), kept)).toList();
    }

    List<LostPeriod> tasks(TenantUser user) {
      return read(user, RestoreTaskService::open);
    }

    Path log() {
      return installation.heads().resolve("north.erased");
    }

    RecoveryLog.Contents logged() throws IOException {
      return new RecoveryLog(NORTH, installation.headsFolder()).read();
    }

    void breakLog() {
      try {
        Files.move(log(), log().resolveSibling("aside"));
        Files.createDirectory(log());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    void repairLog() throws IOException {
      Files.move(log().resolveSibling("aside"), log(), StandardCopyOption.REPLACE_EXISTING);
    }

    Path backUp() throws IOException {
      sign();
      Path folder = installation.home().folder().resolve("backup");

      assertThat(installation.backUp(folder, "no-keys", storage(installation))).isEqualTo("0");
      return folder;
    }
  }

  private static TenantUser user(String person) {
    return new TenantUser(NORTH, new PersonId(person));
  }

  private static Stream<String> managers() {
    return Stream.of("mo", "uncle", "leaver", "mistake", "cleared", "late");
  }

  private static ReferenceDataCache cache() {
    return new ReferenceDataCache(InstallationFixture.TEXTS);
  }

  private static ServiceStorage storage(InstallationFixture installation) throws IOException {
    Path folder = installation.home().folder();
    return new ServiceStorage(
        installation.heads(),
        Files.writeString(folder.resolve("heads.pem"), KEY.pem()),
        folder.resolve("files.key"));
  }

  private static Node restore(InstallationFixture to, Path from) throws IOException {

    assertThat(to.restore(from, "no-keys", storage(to))).isEqualTo("0");
    to.database().migrate();
    Node node = Node.on(to);
    assertThat(
            new RestoreRecovery(
                    node.store(), node.signer(), to.headsFolder(), cache(), InstantSource.system())
                .recover())
        .isTrue();
    return node;
  }

  private static Path logAtCrash() {
    return backup.resolveSibling("at-crash");
  }

  @BeforeAll
  static void back_up_and_work_on() throws Exception {
    live = Node.on(InstallationFixture.create());
    String policy =
        InstallationFixture.policy("publication", "north") + RETURN_AND_MATTER.indent(2);
    live.installation()
        .provision(NORTH, ByteString.utf8(policy), Clocks.now(InstantSource.system()));
    new InitialAppointmentService(live.store(), cache(), InstantSource.system())
        .appoint(
            NORTH,
            managers()
                .map(
                    id ->
                        InitialAppointment.ofPost(new PersonId(id), id, "council", "manager")
                            .firstFrom(LocalDate.of(2026, 1, 1)))
                .toList());
    appointWorker("kit");
    kept = live.refer();
    live.access(kept, new AccessCommand.AddRepresentative(new PersonId("kit"), "council", false));
    live.record(
        new FamilyCommand.AddRelative(
            Map.of(
                "name",
                words("Joy Birch"),
                "relationship",
                choice("mother"),
                "address",
                words("3 Example Lane"))));
    live.record(nameAgency("council"));
    live.record(
        doStepFor(
            "council", "returns", Map.of("known", words("His phone is watched, Nia Alder says."))));
    sibling = live.refer();
    neighbour = live.refer("Una Sloe");
    live.onCase(
        MO,
        neighbour,
        new FamilyCommand.AddRelative(
            Map.of("name", words("Eva Sloe"), "address", words("3 Example Lane"))));
    waiting = referInPublic();
    backup = live.backUp();

    live.breakLog();
    live.conflict(kept, "late");
    lost = live.refer("Tom Rowan");
    assertThatThrownBy(live::sign)
        .as("the operator's alert")
        .isInstanceOf(UncheckedIOException.class);
    live.repairLog();
    live.sign();
    Files.writeString(
        live.log(), "entry cut 1 ab 2026-01-01T00:00:00Z {\"kind\":", StandardOpenOption.APPEND);
    protectWithoutSigning(Node.on(live.installation()));
    InstallationFixture.copy(live.installation().heads(), logAtCrash());
  }

  private static String referInPublic() {
    done(live.casework().referralInbox().turn(MO, true, NOW));
    Map<String, Value> answers = new HashMap<>(referrerAt("jo@example.org"));
    answers.put("what-happened", words("I saw Nia Alder fall."));
    var referral =
        new ReferralCommand.Refer(
            "appraisal", "council", Map.of("child-name", words("Nia Alder")), answers);

    return done(new PublicReferralService(
                live.store(), cache(), InstantSource.system(), TestNode.STORAGE)
            .send("north", referral, ReferralFileStore.Uploads.of(List.of())))
        .reference();
  }

  private static void appointWorker(String id) {
    live.people(new PersonCommand.NamePerson(new PersonId(id), id));
    LocalDate today = LondonTime.dayOf(Instant.now());
    live.appoint(MO, new PersonId(id), "council", new WorksFor("council"), today);
  }

  private static void protectWithoutSigning(Node other) {
    appointWorker("newcomer");
    Stream.of("uncle", "cleared", "newcomer").forEach(person -> other.conflict(kept, person));
    other.conflict(lost, "uncle");
    live.access(kept, new AccessCommand.EndConflict(new PersonId("cleared"), "Another family."));
    live.access(kept, new AccessCommand.RemoveRepresentative(new PersonId("kit"), "council"));
    live.people(
        new AppointmentCommand.EndAppointment(
            live.appointment("leaver").id(),
            Optional.empty(),
            AppointmentEnded.Because.LEFT,
            Optional.empty()));
    live.people(
        new AppointmentCommand.WithdrawAppointment(
            live.appointment("mistake").sequence(), "Wrong person."));
    live.record(
        new FamilyCommand.ChangeFamilyMember(
            MOTHER, Map.of(FamilyFields.DO_NOT_CONTACT, YES, "address", words("3 Example Lane"))));
    live.record(
        new ContactCommand.ChangeContactDetails(
            MOTHER, Map.of(ContactFields.SAFETY_WARNING, words("In a refuge."))));
    live.onCase(
        MO,
        sibling,
        new ContactCommand.ChangeContactDetails(
            Family.SUBJECT, Map.of(FamilyFields.HIDE_ADDRESS, YES)));
    live.record(
        new ContactCommand.ChangeContactDetails(MOTHER, Map.of(ContactFields.SUSPECTED, YES)));
    live.record(
        new ContactCommand.PauseContact(
            "DI Okoro",
            Optional.empty(),
            LondonTime.dayOf(Clocks.now(InstantSource.system())).plusDays(30)));
    live.restrict(MO, kept, "returns", "council", "known");
    done(other.eraseName(kept));
    live.placeHold(MO, kept);
    lostMatter = live.openMatter();
  }

  @AfterAll
  static void stop() {
    live.installation().close();
  }

  @Test
  void protections_are_applied_again_from_the_log() throws Exception {
    try (InstallationFixture to = InstallationFixture.create()) {
      InstallationFixture.copy(logAtCrash(), to.heads());
      Node restored = restore(to, backup);

      assertThat(restored.readers()).containsExactly("mo", "cleared");
      List<JournalEntry> history = restored.history(kept);
      assertThat(history.toString())
          .doesNotContain("Nia Alder")
          .contains(
              ContactFields.SAFETY_WARNING,
              "His phone is watched, " + Value.Erased.MARKER + " says.");
      assertThat(Files.readString(restored.log())).doesNotContain("Nia", "phone");
      assertThat(history)
          .extracting(JournalEntry::event)
          .contains(
              new ReturnRestricted(REVIEW, "returns", "council", Set.of("known"), Set.of()),
              new RepresentativeRemoved("council", new PersonId("kit")));
      assertThat(Family.of(history, Instant.MAX).member(MOTHER).orElseThrow().doNotContact())
          .isTrue();
      assertThat(Suspicion.of(Journal.of(history), MOTHER)).isEqualTo(Suspicion.YES);
      assertThat(ContactPause.in(Journal.of(history))).isPresent();
      assertCopiesAreStillCopies(restored);
      assertThat(restored.casework().retention().list(MO).orElseThrow().held()).hasSize(1);
      assertThat(
              restored
                  .casework()
                  .referralInbox()
                  .view(MO, waiting)
                  .orElseThrow()
                  .sent()
                  .orElseThrow()
                  .parts()
                  .toString())
          .contains("Jo Penn", "I saw " + Value.Erased.MARKER + " fall.")
          .doesNotContain("Nia");
      assertThat(restored.casework().referralInbox().view(user("uncle"), waiting)).isEmpty();
      assertThat(restored.tasks(MO)).extracting(LostPeriod::logComplete).containsExactly(true);
      String task = restored.tasks(MO).get(0).restore();
      assertThat(restored.casework().restoreTasks().view(MO, task).orElseThrow().items())
          .containsExactlyInAnyOrder(
              new LostPeriod.Item(LostPeriod.Kind.LOST_WITH_PROTECTION, lost),
              new LostPeriod.Item(LostPeriod.Kind.LOST, lostMatter),
              new LostPeriod.Item(LostPeriod.Kind.PROTECTED_AGAIN, kept),
              new LostPeriod.Item(LostPeriod.Kind.PROTECTED_AGAIN, sibling),
              new LostPeriod.Item(LostPeriod.Kind.PROTECTION_TO_REPEAT, sibling),
              new LostPeriod.Item(LostPeriod.Kind.PROTECTION_TO_REPEAT, kept),
              new LostPeriod.Item(LostPeriod.Kind.ERASED_AGAIN, kept));
      assertThat(restored.casework().restoreTasks().view(user("uncle"), task).orElseThrow().items())
          .extracting(LostPeriod.Item::reference)
          .doesNotContain(kept);
      assertReferencesAreNew(restored);
    }
  }

  private static void assertCopiesAreStillCopies(Node restored) {
    Journal source = Journal.of(restored.history(kept));
    Journal copies = Journal.of(restored.history(sibling));
    assertThat(new PersonMarks(source, MOTHER).isOriginal(FamilyFields.DO_NOT_CONTACT)).isTrue();
    assertThat(new PersonMarks(copies, Family.SUBJECT).isOriginal(FamilyFields.HIDE_ADDRESS))
        .isTrue();
    assertThat(source.activeEntries(AccessEvent.ConflictDeclared.class))
        .map(known -> known.entry().metadata().by())
        .containsOnly(Actor.RESTORE);
    assertThat(copies.activeEntries(AccessEvent.ConflictDeclared.class))
        .map(known -> known.entry().metadata().by())
        .containsOnly(Actor.SERVICE);
    assertThat(
            restored
                .casework()
                .protections()
                .view(MO, sibling)
                .orElseThrow()
                .row(ProtectionKey.conflict(new PersonId("uncle")))
                .orElseThrow()
                .sources())
        .map(from -> from.reference().orElseThrow())
        .containsExactly(kept);
    assertThat(restored.view(MO, neighbour).withoutRestricted().history().toString())
        .doesNotContain("Example Lane");
  }

  private static void assertReferencesAreNew(Node restored) {
    assertThat(restored.refer()).isGreaterThan(lost);
    assertThat(restored.openMatter()).isGreaterThan(lostMatter);
    restored.sign();
    assertThat(restored.installation().verify("north", restored.installation().heads())).isZero();
  }

  @Test
  @Tag("long")
  void without_the_log_the_task_says_so_until_it_is_completed() throws Exception {
    try (InstallationFixture to = InstallationFixture.create()) {
      Node restored = restore(to, backup);

      assertThat(restored.tasks(MO)).extracting(LostPeriod::logComplete).containsExactly(false);
      LostPeriod period = restored.tasks(MO).get(0);
      assertThat(live.history(lost).get(0).metadata().recorded())
          .isBetween(period.from(), period.until());
      assertReferencesAreNew(restored);
      assertThat(restored.logged().isCompleteSince(period.from())).isFalse();
      assertThat(restored.logged().isCompleteSince(Instant.now())).isTrue();

      var complete = new CompleteRestoreTask(period.restore());
      assertThat(restored.tasks(user("kit"))).isEmpty();
      assertThat(restored.casework().restoreTasks().complete(user("kit"), complete, NOW))
          .isInstanceOf(Outcome.NotFound.class);
      done(restored.casework().restoreTasks().complete(user("cleared"), complete, NOW));
      assertThat(restored.tasks(MO)).isEmpty();
    }
  }

  @Test
  @Tag("long")
  void a_later_restore_does_not_repeat_what_was_lifted_after_the_first() throws Exception {
    try (InstallationFixture first = InstallationFixture.create();
        InstallationFixture second = InstallationFixture.create()) {
      InstallationFixture.copy(logAtCrash(), first.heads());
      Node restored = restore(first, backup);
      restored.access(
          kept, new AccessCommand.EndConflict(new PersonId("uncle"), "Another family."));
      Path later = restored.backUp();
      InstallationFixture.copy(first.heads(), second.heads());

      assertThat(restore(second, later).readers()).containsExactly("mo", "uncle", "cleared");
    }
  }

  @Test
  void the_log_holds_nothing_that_was_typed() throws IOException {
    assertThat(Files.readString(live.log()))
        .contains(lost)
        .doesNotContain(
            "Alder",
            "Birch",
            "Her uncle",
            "Example",
            "refuge",
            "watched",
            "claim",
            "Wrong",
            "Another");
  }

  @Test
  void an_erasure_is_refused_while_the_log_cannot_be_written() throws IOException {
    String reference = live.refer();
    live.breakLog();
    Outcome<CaseView> outcome = live.eraseName(reference);
    live.repairLog();

    assertThat(outcome)
        .isInstanceOf(Outcome.Refused.class)
        .asString()
        .contains("Nothing was erased");
    assertThat(live.history(reference).toString()).contains("Nia Alder");
  }

  @Test
  void an_erasure_that_rolls_back_is_not_logged() throws IOException {
    String reference = live.refer();
    var before = live.logged().erasures();
    Node failing =
        beforeCommit(
            () -> {
              throw new IllegalStateException("crash");
            });

    assertThatThrownBy(() -> failing.eraseName(reference)).hasMessage("crash");
    assertThat(live.logged().erasures()).isEqualTo(before);
  }

  @Test
  void an_erasure_that_commits_as_the_log_fails_succeeds_only_once_it_is_logged()
      throws IOException {
    String reference = live.refer();
    int before = live.logged().erasures().size();
    var outcomes =
        List.of(beforeCommit(live::breakLog).eraseName(reference), live.eraseName(reference));
    live.repairLog();

    assertThat(outcomes)
        .allSatisfy(
            outcome ->
                assertThat(outcome)
                    .isInstanceOf(Outcome.Refused.class)
                    .asString()
                    .contains("could bring it back"));
    done(live.eraseName(reference));
    assertThat(live.logged().erasures()).hasSize(before + 1);
  }

  /** Returns a node that runs an action just before it commits an erasure. */
  private static Node beforeCommit(Runnable action) {
    return Node.using(
        live.installation(),
        new Store() {
          @Override
          public <T> T inTransaction(Store.Work<T> work) {
            return live.store()
                .inTransaction(
                    tx -> {
                      int before = erasures(tx);
                      T result = work.in(tx);
                      if (erasures(tx) > before) {
                        action.run();
                      }
                      return result;
                    });
          }
        });
  }

  private static int erasures(Store.Tx tx) {
    return tx.journals().ofKinds(NORTH, List.of(), Set.of("values-erased")).size();
  }
}
