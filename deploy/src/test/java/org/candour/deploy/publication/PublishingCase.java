package org.candour.deploy.publication;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileMaintenanceService;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.application.meetings.packs.PackPdfGenerator;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackWorkTrigger;
import org.candour.application.people.InitialAppointmentService;
import org.candour.application.people.admin.TenantProvisioner;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.application.reviews.publication.PublicationService;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.candour.proof.ByteString;

/**
 * Test fixture: a case in a partnership of its own. Mo and Sam are the business unit, Dee is the
 * director who signs reports off, and Kit works for the council.
 */
public final class PublishingCase {
  public static final String REVIEW = "review-1";
  public static final String STEP = "publish";

  private static final AtomicInteger PARTNERSHIPS = new AtomicInteger();

  public final PartnershipId partnership;
  public final String reference;
  public final Casework casework;
  public final PublicationService publications;
  public final PublicPageService publicPage;

  final PackService packs;
  final PackPdfGenerator packPdfs;
  private final Store store;
  private final AttachmentService attachments;
  private final FileMaintenanceService maintenance;
  private Instant now = Instant.parse("2026-06-01T09:00:00Z");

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
    done(
        review.record(
            "mo", new AgencyCommand.NameAgencies(REVIEW, Set.of("council")), CommandOptions.now()));
    done(
        review.record(
            "mo",
            new ProgressCommand.DoStep(
                REVIEW,
                "returns",
                Optional.of("council"),
                Optional.empty(),
                Map.of("known", new Value.Text(answer))),
            CommandOptions.now().reportedAt(new AtInstant(review.now))));
    done(
        review
            .casework
            .returnChanges()
            .execute(
                review.user("mo"),
                review.reference,
                new ReturnChangeCommand.RestrictReturn(
                    REVIEW, "returns", "council", Set.of("known"), Set.of()),
                CommandOptions.now()));
    return review;
  }

  PublishingCase(
      InstallationFixture installation, String suffix, UnaryOperator<String> policyChange) {
    partnership = new PartnershipId("north-" + PARTNERSHIPS.incrementAndGet() + suffix);
    store = installation.store();
    InstantSource clock = () -> now;
    ReferenceDataCache cache = new ReferenceDataCache(InstallationFixture.TEXTS);
    FileStorageConfig storage =
        FileStorageConfig.of(new FileKeys(ByteString.of(new byte[FileKeys.MIN_SECRET_LENGTH])));
    casework = new Casework(store, cache, clock, storage);
    attachments = new AttachmentService(store, cache, clock, storage);
    publications = new PublicationService(store, cache, clock, storage);
    publicPage = new PublicPageService(store, cache, clock, storage);
    packs = new PackService(store, cache, clock, storage, new PackWorkTrigger());
    packPdfs = new PackPdfGenerator(store, cache, clock, storage, new PackWorkTrigger());
    maintenance = new FileMaintenanceService(store, storage, clock);
    ByteString text = ByteString.utf8(policyChange.apply(policy().utf8()));
    boolean matter = text.utf8().contains("matter: yes");
    store.inTransactionWithRetry(
        tx -> {
          TenantProvisioner.open(
              tx, partnership, InstallationFixture.TEXTS.framework(text), text, now);
          return true;
        });
    LocalDate from = LocalDate.of(2026, 1, 1);
    new InitialAppointmentService(store, cache, clock)
        .appoint(
            partnership,
            Stream.of("mo", "sam")
                .map(
                    id ->
                        InitialAppointment.ofPost(
                                new PersonId(id), Sentence.capitalise(id), "council", "manager")
                            .firstFrom(from))
                .toList());
    appoint("dee", new HoldsPost("director"), from);
    appoint("kit", new WorksFor("council"), from);
    Map<String, Value> facts =
        Map.of(
            "child-name",
            new Value.Text("Nia Alder"),
            "born",
            new Value.Moment(new OnDate(LocalDate.of(2019, 6, 10))));
    reference =
        done(matter
                ? casework
                    .matters()
                    .open(
                        user("mo"),
                        "appraisal",
                        text.utf8().contains("period report:")
                            ? Map.of(
                                "title",
                                new Value.Text("The year"),
                                "period-date",
                                new Value.Moment(new OnDate(from)))
                            : Map.of("title", new Value.Text("The year")),
                        CommandOptions.now())
                : casework
                    .cases()
                    .refer(
                        user("mo"),
                        new ReferralCommand.Refer(
                            "appraisal",
                            "council",
                            facts,
                            Map.of(
                                "what-happened",
                                new Value.Text("She did not arrive at Millbrook Primary School."))),
                        CommandOptions.now()))
            .reference();
  }

  private ByteString policy() {
    try (InputStream in = PublishingCase.class.getResourceAsStream("/publication/framework.yaml")) {
      return ByteString.utf8(
          new String(in.readAllBytes(), StandardCharsets.UTF_8)
              .replace("partnership: northshire", "partnership: " + partnership.value()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void appoint(String id, Holding holding, LocalDate from) {
    PersonId person = new PersonId(id);
    for (PeopleCommand command :
        List.of(
            new PersonCommand.NamePerson(person, Sentence.capitalise(id)),
            new AppointmentCommand.Appoint(
                person, "council", holding, from, Optional.empty(), Map.of()))) {
      done(casework.people().execute(user("mo"), command, CommandOptions.now()));
    }
  }

  public TenantUser user(String person) {
    return new TenantUser(partnership, new PersonId(person));
  }

  public void waitDays(int days) {
    now = now.plus(Duration.ofDays(days));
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
              CommandOptions.now()))
          .sequence();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Outcome<?> eraseFile(long sequence) {
    return attachments.erase(
        user("mo"),
        new AttachmentTarget.InCase(reference),
        sequence,
        "It is wrong.",
        CommandOptions.now());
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
    String tag = casework.cases().view(user(person), reference).orElseThrow().tag();
    return casework.cases().execute(user(person), reference, command, options.withVersionTag(tag));
  }

  public static CaseCommand step(String id, Map<String, Value> answers) {
    return new ProgressCommand.DoStep(REVIEW, id, Optional.empty(), Optional.empty(), answers);
  }

  public void signOff(String option) {
    done(
        record(
            "dee",
            new DecisionCommand.Decide(REVIEW, "sign", option, Map.of()),
            CommandOptions.now()));
  }

  /** Writes the report, signs it off and sends the notice. Returns the report's entry. */
  public long signedOff(String text, String option) {
    long report = attachReport(text);
    done(record("mo", step("write", Map.of()), CommandOptions.now()));
    signOff(option);
    done(record("mo", step("notice", Map.of()), CommandOptions.now()));
    return report;
  }

  public Outcome<PublicationView> execute(String person, PublicationCommand command) {
    return publications.execute(user(person), reference, command, CommandOptions.now());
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
            ""));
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
    if (outcome instanceof Outcome.Done<T> done) {
      return done.result();
    }
    throw new AssertionError(outcome);
  }

  /** Returns why a command was refused, as one text. */
  public static String refusal(Outcome<?> outcome) {
    if (outcome instanceof Outcome.Refused<?> refused) {
      return refused.reasons().stream().map(Reason::message).collect(Collectors.joining(" "));
    }
    throw new AssertionError("Not refused: " + outcome.getClass().getSimpleName());
  }
}
