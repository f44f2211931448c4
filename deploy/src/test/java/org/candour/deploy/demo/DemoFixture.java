package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.arrival;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CommissionCommand;
import org.candour.application.common.command.ScrutinyAuditCommand.BeginScrutinyAudit;
import org.candour.application.common.command.ScrutinyAuditCommand.TakeScrutinySample;
import org.candour.application.common.command.TenantUser;
import org.candour.application.work.log.LogService;
import org.candour.config.calendar.BankHolidays;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.database.TestDatabase;
import org.candour.deploy.fixture.ManualClock;
import org.candour.deploy.fixture.TestNode;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.scrutiny.SamplingFrame;
import org.jspecify.annotations.Nullable;

/**
 * Test fixture: the services on a private copy of the demo, on Wednesday 10 June 2026. Each
 * partnership is seeded once for each process.
 */
public class DemoFixture extends TestNode implements AutoCloseable {
  /** Where the clock of each copy starts. It gains a millisecond whenever it is read. */
  public static final Instant START = Instant.parse("2026-06-10T09:10:00Z");

  static final Instant SEEDED = Instant.parse("2026-06-10T09:00:00Z");
  private static @Nullable InstallationFixture original;

  final DemoDocuments documents =
      new DemoDocumentGenerator(
          attachments,
          packs,
          publications,
          publicPage,
          new QuestionService(store, cache, clock, STORAGE),
          new LogService(store, cache, clock, STORAGE));
  final DemoSeeder seeder = new DemoSeeder(null, provisioner, casework, documents, clock);

  /** Creates the services without seeding. */
  DemoFixture(InstallationFixture installation, Instant start) {
    super(installation, new ManualClock(start, Duration.ofMillis(1)));
  }

  /** Copies every bundled partnership. */
  public static DemoFixture copyOfAll() {
    return copyOf(InstallationFixture.TEXTS.bundled().keySet().toArray(String[]::new));
  }

  public static DemoFixture copyOf(String... partnerships) {
    return copy(originalWith(partnerships), START, partnerships);
  }

  /** Copies the partnerships' people without their cases, which is quicker. */
  public static DemoFixture withPeople(String... partnerships) {
    DemoFixture demo = new DemoFixture(InstallationFixture.create(), START);
    DemoPeopleFixture.copyInto(demo.installation, partnerships);
    return demo;
  }

  /** Copies these partnerships as they are now. The copy's clock goes on from this one's. */
  public DemoFixture copy(String... partnerships) {
    return copy(installation.database(), clock.instant(), partnerships);
  }

  private static DemoFixture copy(TestDatabase source, Instant start, String... partnerships) {
    DemoFixture copy = new DemoFixture(InstallationFixture.create(), start);
    copy.installation.copyFrom(source, partnerships);
    return copy;
  }

  /**
   * Writes one partnership as a new demo does, with its imported history, learning and reports. Its
   * background of closed cases and ordinary meetings is left out, because page budgets are measured
   * on a fixed mix of cases.
   */
  public static DemoFixture withHistory(TestDatabase database, PartnershipId partnership)
      throws Exception {
    DemoFixture demo = new DemoFixture(InstallationFixture.on(database), SEEDED);
    DemoPartnershipWriter writer =
        new DemoPartnershipWriter(null, demo.store, InstallationFixture.TEXTS, demo.clock, STORAGE);
    assertThat(writer.writeWithout(partnership, DemoPast.backgroundOf(partnership).toList()))
        .as("scripts that stopped early")
        .isEmpty();
    return demo;
  }

  /** Runs the case scripts in {@code demonstration/NAME.yaml}. */
  public void runScripts(PartnershipId partnership, String name) {
    assertThat(seeder.runScripts(partnership, DemoDataFiles.read(name)))
        .as("scripts that stopped early")
        .isEmpty();
  }

  /** Runs the lines of one script, and returns its case's reference. */
  public String run(PartnershipId partnership, JsonNode lines) {
    Framework framework = provisioner.framework(partnership);
    var dates = new DemoScriptDates(clock.today(), BankHolidays.of(framework.bankHolidays()));
    var runner =
        new DemoScriptRunner(
            casework, documents, partnership, framework, dates, new DemoMeetingBook());
    runner.run(lines);
    return runner.reference();
  }

  /**
   * Runs the first script that contains the text, up to a line, and returns its case's reference.
   */
  public String runUntil(PartnershipId partnership, String text, Predicate<String> isFirstLeftOut) {
    ArrayNode lines = JsonNodeFactory.instance.arrayNode();
    scriptWith(partnership, text)
        .valueStream()
        .takeWhile(line -> !isFirstLeftOut.test(line.toString()))
        .forEach(lines::add);
    return run(partnership, lines);
  }

  /** Returns the lines of the demo's first script that contains the text. */
  public static JsonNode scriptWith(PartnershipId partnership, String text) {
    return DemoDataFiles.read(partnership.value())
        .valueStream()
        .filter(script -> script.toString().contains(text))
        .findFirst()
        .orElseThrow()
        .path("lines");
  }

  /** Holds a meeting of MK Together's Delivery Group, which decides the item that is waiting. */
  void deliveryGroupDecides(String option, Map<String, Value> answers) {
    TenantUser clerk = user("mk-together", "grace-adeyemi");
    String meeting = book(clerk, "delivery", new AtInstant(clock.instant().plusSeconds(1)));
    advance(Duration.ofSeconds(2));
    for (String member : List.of("leon-baptiste", "amara-quinn", "dev-sandhu")) {
      atMeeting(clerk, "delivery", meeting, arrival(new PersonId(member)));
    }
    var chair = new AttendanceCommand.TakeChair(new PersonId("leon-baptiste"));
    String item = atMeeting(clerk, "delivery", meeting, chair).status().items().get(0).item();
    var decision = new AgendaCommand.DecideItem(item, option, answers, List.of(), Optional.empty());
    atMeeting(clerk, "delivery", meeting, decision);
  }

  /** Records an invoice that takes Raymond Tolley's review £500 over its budget. */
  void overspend(TenantUser manager, String reference) {
    var invoice =
        new CommissionCommand.RecordCost(
            "review-1", CostKind.INVOICE, 230_000, Optional.empty(), Optional.of("Room hire"));
    done(casework.commissions().execute(manager, reference, invoice, NOW));
  }

  /** Takes every decided case of the last three years into a blind sample. */
  void auditBlind(TenantUser scrutineer) {
    ScrutinyAuditService audits = casework.scrutinyAudits();
    var audit = done(audits.begin(scrutineer, new BeginScrutinyAudit("thematic-scrutiny"), NOW));
    var recent = new SamplingFrame(clock.today().minusYears(3), clock.today(), Optional.empty());
    var sample = new TakeScrutinySample(recent, 50, "1", true);
    done(audits.execute(scrutineer, audit.reference(), sample, NOW));
  }

  static synchronized TestDatabase originalWith(String... partnerships) {
    if (original == null) {
      original = InstallationFixture.create(); // never closed, so that no test reuses it
    }
    for (String partnership : partnerships) {
      assertThat(new DemoFixture(original, SEEDED).seeder.open(new PartnershipId(partnership)))
          .as("scripts that stopped early")
          .isEmpty();
    }
    return original.database();
  }

  /** Seeds the whole demo, with its files, and fails if a script stops early. */
  public static void seed(InstallationFixture installation, Instant start) {
    assertThat(new DemoFixture(installation, start).seeder.open())
        .as("scripts that stopped early")
        .isEmpty();
  }

  /** Runs the only script in a test's file, and returns the reference of its case. */
  public String runScript(PartnershipId partnership, String name) {
    return run(partnership, DemoDataFiles.read(name).get(0).path("lines"));
  }

  @Override
  public void close() {
    installation.close();
  }
}
