package org.candour.deploy.publication;

import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.doStep;
import static org.candour.deploy.fixture.Commands.doStepFor;
import static org.candour.deploy.fixture.Commands.nameAgency;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.words;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.Commands;
import org.candour.deploy.fixture.TestNode;
import org.candour.deploy.journey.InventedFile;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.PublishedFileKind;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.proof.ByteString;

/**
 * Test fixture: a case in a partnership of its own. Mo and Sam are the business unit, Dee is the
 * director who signs reports off, and Kit works for the council.
 */
public final class PublishingCase extends TestNode {
  public static final String REVIEW = "review-1";
  public static final String STEP = "publish";

  private static final AtomicInteger PARTNERSHIPS = new AtomicInteger();

  public final PartnershipId partnership;
  public final String reference;

  public PublishingCase(InstallationFixture installation) {
    this(installation, "");
  }

  /** Opens the case, in a partnership whose id ends as given. */
  public PublishingCase(InstallationFixture installation, String suffix) {
    this(installation, suffix, UnaryOperator.identity());
  }

  /** Opens a matter with the same steps in place of the case. */
  public static PublishingCase matter(InstallationFixture installation) {
    return new PublishingCase(installation, "", PublishingCase::asMatter);
  }

  static String asMatter(String policy) {
    return policy
        .replace(
            "    referral:",
            "    matter: yes\n    reference prefix: ANNUAL\n    register: Annual reports\n    referral:")
        .replace("      facts: [child-name, born]\n", "");
  }

  /** Opens a case whose report goes to a board once it is signed off. */
  public static PublishingCase withBoard(InstallationFixture installation) {
    return new PublishingCase(
        installation,
        "",
        policy ->
            policy
                + """
              receive:
                decision: Report received
                who: board
                after: [sign]
                rule: NS-G-01
                options: { noted: Noted, queried: Queried }
                if they disagree: not set
        bodies:
          board:
            name: Board
            rule: NS-G-01
            seats: { council: { name: Council, agency: council } }
            quorum: not set
            chair: not set
            decides by: not set
        """);
  }

  /** Opens a case in which the council has sent a return, and restricted its only answer. */
  public static PublishingCase withRestricted(InstallationFixture installation, String answer) {
    PublishingCase review =
        new PublishingCase(
            installation,
            "",
            policy ->
                policy
                    + """
      returns:
        duty: Return sent
        who: each involved agency
        rule: NS-G-01
        asks: { known: { name: What do you know?, takes: text } }
      """
                        .indent(6));
    review.sendRestricted(answer);
    return review;
  }

  public PublishingCase(
      InstallationFixture installation, String suffix, UnaryOperator<String> policyChange) {
    super(installation, Instant.parse("2026-06-01T09:00:00Z"));
    partnership = new PartnershipId("north-" + PARTNERSHIPS.incrementAndGet() + suffix);

    ByteString text =
        ByteString.utf8(
            policyChange.apply(InstallationFixture.policy("publication", partnership.value())));
    boolean matter = text.utf8().contains("matter: yes");
    installation.provision(partnership, text, clock.instant());
    LocalDate from = LocalDate.of(2026, 1, 1);
    provisioner.appoint(
        partnership, InstallationFixture.holders("council", "manager", "Mo", "Sam"), from);
    appoint("dee", new HoldsPost("director"), from);
    appoint("kit", new WorksFor("council"), from);
    if (matter) {
      Map<String, Value> answers = new HashMap<>(Map.of("title", words("The year")));
      if (text.utf8().contains("period report:")) {
        answers.put("period-date", date(from));
      }
      reference = openMatter(user("mo"), "appraisal", answers);
    } else {
      var facts = Map.of("child-name", words("Nia Alder"), "born", date(LocalDate.of(2019, 6, 10)));
      var answers =
          Map.of("what-happened", words("She did not arrive at Millbrook Primary School."));
      var referral = new ReferralCommand.Refer("appraisal", "council", facts, answers);
      reference = refer(user("mo"), referral).reference();
    }
  }

  /** Sends the council's return, and restricts its only answer. */
  void sendRestricted(String answer) {
    onCase(user("mo"), reference, nameAgency("council"));
    CaseCommand sent = doStepFor("council", "returns", Map.of("known", words(answer)));
    onCase(user("mo"), reference, sent, NOW.reportedAt(new AtInstant(clock.instant())));
    restrict(user("mo"), reference, "returns", "council", "known");
  }

  void appoint(String id, Holding holding, LocalDate from) {
    PersonId person = new PersonId(id);
    onPeople(user("mo"), new PersonCommand.NamePerson(person, Sentence.capitalise(id)));
    appoint(user("mo"), person, "council", holding, from);
  }

  public TenantUser user(String person) {
    return new TenantUser(partnership, new PersonId(person));
  }

  /** Attaches the next version of the report, and returns its entry. */
  public long attachReport(String text) {
    return attach(
        "write",
        Optional.of("report"),
        "Nia Alder final.txt",
        text.getBytes(StandardCharsets.UTF_8));
  }

  public long attach(String step, Optional<String> document, String name, byte[] content) {
    try {
      return done(attachments.attach(
              user("mo"),
              new AttachmentTarget.InCase(
                  reference,
                  Optional.of(new ReviewStepKey(REVIEW, step)),
                  Optional.empty(),
                  document),
              new IncomingFile(name, new ByteArrayInputStream(content)),
              NOW))
          .sequence();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Attaches a PDF to the task of publishing, and returns its entry. */
  public long attachPdf() {
    return attach(STEP, Optional.empty(), "Copy.pdf", InventedFile.pdf());
  }

  public Outcome<?> eraseFile(long sequence) {
    return attachments.erase(
        user("mo"), new AttachmentTarget.InCase(reference), sequence, "It is wrong.", NOW);
  }

  public void markAwaitingScan(long sequence) {
    String id =
        attachments
            .list(user("mo"), new AttachmentTarget.InCase(reference))
            .orElseThrow()
            .at(sequence)
            .orElseThrow()
            .id();
    store.inTransactionWithRetry(
        tx -> tx.repository(FileRepository.class).recordScan(partnership, id, FileRow.Scan.WAITS));
  }

  /** Runs the clean-up that removes unattached files. */
  public void cleanUpFiles() {
    maintenance.run("node", Duration.ofMinutes(1));
  }

  public Outcome<CaseView> record(String person, CaseCommand command, CommandOptions options) {
    String tag = view(user(person), reference).tag();
    return casework.cases().execute(user(person), reference, command, options.withVersionTag(tag));
  }

  public static CaseCommand step(String id, Map<String, Value> answers) {
    return doStep(id, answers);
  }

  public void signOff(String option) {
    done(
        record(
            "dee",
            new DecisionCommand.Decide(REVIEW, "sign", option, Map.of()),
            NOW.confirmingMatches("The family asked for it.")));
  }

  /** Writes the report, signs it off and sends the notice. Returns the report's entry. */
  public long signedOff(String text, String option) {
    long report = attachReport(text);
    done(record("mo", step("write", Map.of()), NOW));
    signOff(option);
    done(record("mo", step("notice", Map.of()), NOW));
    return report;
  }

  public Outcome<PublicationView> execute(String person, PublicationCommand command) {
    return publications.execute(user(person), reference, command, NOW);
  }

  public PublicationView view(String person) {
    return publications.view(user(person), reference).orElseThrow();
  }

  public ReleaseView release() {
    return view("mo").release(REVIEW, STEP).orElseThrow();
  }

  public long draft() {
    return release().status().draft().orElseThrow().number();
  }

  public Outcome<PublicationView> prepare(String title, Long... files) {
    return prepare(title, Map.of(), files);
  }

  public Outcome<PublicationView> prepare(
      String title, Map<Long, PublishedFileKind> kinds, Long... files) {
    return execute(
        "mo",
        new PublicationCommand.PrepareRelease(
            REVIEW,
            STEP,
            Optional.empty(),
            List.of(files),
            title,
            "Agencies <b>did not</b> share concerns.",
            "Ruth Vale",
            "A date was wrong.",
            List.of(),
            "",
            kinds));
  }

  public Outcome<PublicationView> submit(String checker, String reason) {
    return execute(
        "mo",
        new PublicationCommand.SubmitRelease(
            REVIEW, STEP, draft(), Optional.of(new PersonId(checker)), reason, false));
  }

  public Outcome<PublicationView> confirm(String person) {
    return execute(person, new PublicationCommand.ConfirmRelease(REVIEW, STEP, draft()));
  }

  public Outcome<PublicationView> publish(boolean hosted, String address) {
    return execute(
        "mo",
        new PublicationCommand.PublishRelease(REVIEW, STEP, draft(), hosted, address, Map.of()));
  }

  /** Publishes on the public page, with a reason for departing from the procedure. */
  public Outcome<PublicationView> publish(String why) {
    return publications.execute(
        user("mo"),
        reference,
        new PublicationCommand.PublishRelease(REVIEW, STEP, draft(), true, "", Map.of()),
        new CommandOptions(
            EntryBasis.ACT,
            Optional.empty(),
            Optional.of(why),
            Optional.empty(),
            Optional.empty()));
  }

  public Outcome<PublicationView> withdraw(boolean urgent) {
    return execute(
        "mo",
        new PublicationCommand.WithdrawRelease(REVIEW, STEP, urgent, "A page names a school."));
  }

  public void confirmed(String title, Long... files) {
    done(prepare(title, files));
    done(submit("sam", ""));
    done(confirm("sam"));
  }

  /** Publishes a report on the public page, on 8 June 2026. Returns the report's entry. */
  public long published() {
    long report = signedOff("Child A was seven.", "whole");
    confirmed("Child A", report);
    waitDays(7);
    done(publicPage.turn(user("mo"), true));
    done(publish(true, ""));
    return report;
  }

  /** Returns the release as the public gets it. */
  public ReleaseRow publicRow() {
    return publicPage
        .release(partnership, release().status().id().orElseThrow())
        .orElseThrow()
        .releases()
        .get(0);
  }

  public String download(ReleaseRow.PublicFile file) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    publicPage.writeTo(publicPage.site(partnership).orElseThrow(), file, out);
    return out.toString(StandardCharsets.UTF_8);
  }

  public static <T> T done(Outcome<T> outcome) {
    return Commands.done(outcome);
  }

  /** Returns why a command was refused, as one text. */
  public static String refusal(Outcome<?> outcome) {
    return Commands.refusal(outcome);
  }
}
