package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.publication.PublishingCase.done;

import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileMaintenanceService;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.cases.referral.DraftOwner;
import org.candour.application.cases.referral.PublicReferralService;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.cases.referral.ReferralDraftService;
import org.candour.application.cases.referral.ReferralInbox;
import org.candour.application.cases.referral.ReferralReceipt;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.Secret;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.ServiceEntries;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.reports.LetterheadRepository;
import org.candour.application.common.store.reports.LetterheadRow;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.people.InitialAppointmentService;
import org.candour.application.people.admin.TenantProvisioner;
import org.candour.application.reviews.publication.PublicationService;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.proof.ByteString;
import org.candour.web.common.form.FormData;

/**
 * Test fixture: a partnership whose public form is on. Mo and Sam are the business unit, Eve is the
 * scrutineer and Dee is a director.
 */
final class ReferralDesk {
  static final Instant START = Instant.parse("2026-06-01T09:00:00Z");
  private static final AtomicInteger PARTNERSHIPS = new AtomicInteger();

  final String id = "north-" + PARTNERSHIPS.incrementAndGet();
  final PartnershipId partnership = new PartnershipId(id);
  final String address = "jo@" + id + ".example";
  final Casework casework;
  final PublicReferralService form;
  final ReferralDraftService drafts;
  final AttachmentService attachments;
  final MailOutbox outbox;
  final PublicationService publications;
  final FileMaintenanceService maintenance;
  private final Store store;
  private Instant now = START;

  ReferralDesk(InstallationFixture installation) {
    store = installation.store();
    InstantSource clock = () -> now;
    ReferenceDataCache cache = new ReferenceDataCache(InstallationFixture.TEXTS);
    FileStorageConfig storage =
        FileStorageConfig.of(new FileKeys(ByteString.of(new byte[FileKeys.MIN_SECRET_LENGTH])));
    casework = new Casework(store, cache, clock, storage);
    form = new PublicReferralService(store, cache, clock, storage);
    drafts = new ReferralDraftService(casework.cases(), form, storage);
    attachments = new AttachmentService(store, cache, clock, storage);
    publications = new PublicationService(store, cache, clock, storage);
    outbox = new MailOutbox(store, cache, clock);
    maintenance = new FileMaintenanceService(store, storage, clock);
    ByteString text = ByteString.utf8(policy());
    store.inTransactionWithRetry(
        tx -> {
          TenantProvisioner.open(
              tx, partnership, InstallationFixture.TEXTS.framework(text), text, now);
          tx.repository(LetterheadRepository.class)
              .save(
                  partnership,
                  new LetterheadRow("", "01632 960 100", "unit@example.org", ByteString.utf8("")));
          return true;
        });
    LocalDate from = LocalDate.of(2026, 1, 1);
    new InitialAppointmentService(store, cache, clock)
        .appoint(
            partnership,
            Stream.of("mo", "sam").map(name -> holder(name, "manager").firstFrom(from)).toList());
    onPeople(
        new PersonCommand.NamePerson(new PersonId("sam"), "Sam", Optional.of("sam@example.org")));
    for (InitialAppointment holder :
        List.of(holder("eve", "examiner"), holder("dee", "director"))) {
      onPeople(new PersonCommand.NamePerson(holder.person(), holder.name()));
      onPeople(holder.toCommand(from));
    }
    turn(true);
  }

  static InitialAppointment holder(String name, String post) {
    return InitialAppointment.ofPost(
        new PersonId(name), Sentence.capitalise(name), "council", post);
  }

  void onPeople(PeopleCommand command) {
    done(casework.people().execute(user("mo"), command, CommandOptions.now()));
  }

  private String policy() {
    try (InputStream in = ReferralDesk.class.getResourceAsStream("/referral/framework.yaml")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .replace("partnership: northshire", "partnership: " + id);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Puts a second version in force from today. */
  void changePolicy(String... beforeAndAfter) {
    String changed = policy();
    for (int at = 0; at < beforeAndAfter.length; at += 2) {
      changed = changed.replace(beforeAndAfter[at], beforeAndAfter[at + 1]);
    }
    LocalDate today = LondonTime.dayOf(now);
    ByteString text =
        ByteString.utf8(
            changed.replace("version: 1", "version: 2").replace("2026-01-01", today.toString()));
    store.inTransactionWithRetry(
        tx -> {
          tx.partnerships()
              .publish(partnership, new StoredFramework(2, today, text, text.sha256(), now));
          return true;
        });
  }

  TenantUser user(String person) {
    return new TenantUser(partnership, new PersonId(person));
  }

  void waitDays(int days) {
    now = now.plus(Duration.ofDays(days));
  }

  void turn(boolean on) {
    assertThat(done(casework.referralInbox().turn(user("mo"), on, CommandOptions.now())).on())
        .isEqualTo(on);
  }

  /** A care home's referral of two siblings. */
  FormData answers(String account) {
    return FormData.empty()
        .with("policy", "1")
        .with("agency", ReferrerForm.UNLISTED.id())
        .with(Referrer.ORGANISATION, "Larch House")
        .with(Referrer.NAME, "Jo Penn")
        .with(Referrer.EMAIL, address)
        .with(Referrer.TELEPHONE, "01632 960 555")
        .with("fact-child-name", "Nia Alder")
        .with("fact-born", LocalDate.of(2019, 6, 10))
        .with("answer-what-happened", account)
        .with("relative-1-name", "Oli Alder")
        .with("relative-1-subject", "yes");
  }

  /** A whole referral, sent in one request. */
  record Whole(PublicReferralChannel channel, ReferralJourney journey, FormData data) {
    ReferralForm form() {
      return journey.blank().with(data);
    }

    Response check() {
      return journey.checkWhole(data);
    }

    Response send(ReferralFileStore.Uploads files) {
      return channel.sendWhole(journey, data, files);
    }
  }

  Whole flow(FormData data) {
    return flow(data, Optional.empty());
  }

  Whole flow(FormData data, Optional<Duration> wait) {
    PublicReferralChannel channel = channel(Secret.generate(), true, wait);
    return new Whole(channel, journey(channel, "a"), data);
  }

  PublicReferralChannel channel(Secret browser, boolean hasCookie, Optional<Duration> wait) {
    return new PublicReferralChannel(
        form,
        drafts,
        new PublicReferralPages(id, form.form(id).orElseThrow(), true),
        new DraftOwner.Visitor(partnership, browser),
        hasCookie,
        limit -> wait);
  }

  ReferralJourney journey(PublicReferralChannel channel, String tab) {
    Framework framework = channel.pages().open().framework();
    return new ReferralJourney(
        channel,
        ReferralForm.forPublic(
            framework.pathway("appraisal").orElseThrow(), framework, FormData.empty()),
        tab.repeat(26),
        now);
  }

  Outcome<ReferralReceipt> send(FormData data, IncomingFile... files) {
    return form.send(id, flow(data).form().command(), ReferralFileStore.Uploads.of(List.of(files)));
  }

  /** Sends a referral with one file, and returns its reference. */
  String sent(String account) {
    return done(send(answers(account), file("Notes.txt", "Her notes."))).reference();
  }

  static IncomingFile file(String name, String text) {
    return new IncomingFile(name, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }

  Outcome<PublicReferralView> execute(String person, PublicReferralCommand.OnReferral command) {
    return casework.referralInbox().execute(user(person), command, CommandOptions.now());
  }

  Outcome<ReferralInbox> decline(String person, String reason, String... referrals) {
    return casework
        .referralInbox()
        .decline(
            user(person),
            new PublicReferralCommand.DeclineReferrals(List.of(referrals), reason),
            CommandOptions.now());
  }

  ReferralInbox waiting(String person) {
    return casework
        .referralInbox()
        .list(user(person), ReferralInbox.Filter.WAITING, 1)
        .orElseThrow();
  }

  CaseView accept(String referral) {
    return caseOf(
        execute("mo", new PublicReferralCommand.AcceptReferral(referral, Optional.empty())));
  }

  CaseView caseOf(Outcome<PublicReferralView> outcome) {
    return casework
        .cases()
        .view(user("mo"), done(outcome).caseReference().orElseThrow())
        .orElseThrow();
  }

  PublicReferralView view(String person, String referral) {
    return casework.referralInbox().view(user(person), referral).orElseThrow();
  }

  long count(ReferralInbox.Filter filter) {
    return casework.referralInbox().list(user("mo"), filter, 1).orElseThrow().items().total();
  }

  Optional<String> storedAddress(String referral) {
    return store.inTransactionWithRetry(
        tx -> tx.repository(PublicReferralRepository.class).email(partnership, referral));
  }

  ReferralAccess.Tasks tasks(String person) {
    return store.inTransactionWithRetry(
        tx ->
            new ReferralAccess(
                    partnership,
                    tx,
                    new PartnershipData(
                        partnership, tx, new ReferenceDataCache(InstallationFixture.TEXTS), now),
                    now)
                .tasksOf(new PersonId(person)));
  }

  /** Stores an entry as an earlier release would have, without anything that now follows it. */
  void storeInCase(String caseId, JournalEvent event) {
    store.inTransactionWithRetry(
        tx -> {
          var data =
              new PartnershipData(
                  partnership, tx, new ReferenceDataCache(InstallationFixture.TEXTS), now);
          var entries = new ServiceEntries(partnership, tx, data, now);
          JournalSubject subject = JournalSubject.ofCase(caseId);
          entries.append(subject, caseId, data.journal(subject, caseId), List.of(event));
          entries.reproject(caseId, data.journal(subject, caseId));
          return true;
        });
  }

  /** Returns the files that nothing refers to. */
  List<FileRow> orphans() {
    return store.inTransactionWithRetry(
        tx -> tx.repository(FileRepository.class).removable(partnership, now.plusSeconds(1), 50));
  }

  /** Sends the emails that are due. */
  List<RenderedMail> mail() {
    List<RenderedMail> sent = new ArrayList<>();
    for (var next = outbox.next(partnership); next.isPresent(); next = outbox.next(partnership)) {
      outbox.markSent(next.get());
      sent.add(next.get());
    }
    return sent;
  }
}
