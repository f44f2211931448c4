package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.DemoScriptRunner.requireSuccess;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.candour.application.assurance.scrutiny.JointAuditChoice;
import org.candour.application.assurance.scrutiny.JointAuditService;
import org.candour.application.assurance.scrutiny.JointAuditView;
import org.candour.application.assurance.scrutiny.JointDraw;
import org.candour.application.assurance.scrutiny.JointResult;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyReport;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.ScrutinyAuditCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.common.request.Caller;
import org.candour.application.records.audittrail.CaseExportService;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.config.calendar.BankHolidays;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;
import org.candour.proof.SigningKey;

/** Test fixture: one scrutineer's joint audits, on a copy of some partnerships. */
public record JointAuditFixture(DemoFixture demo) {
  public static final PersonId IMRAN = new PersonId("imran-qureshi");
  static final CommandOptions NOW = CommandOptions.now();
  public static final Comparison.Choice ALL = Comparison.Choice.of(Comparison.ALL_TYPES);
  private static final String RETENTION =
      """
      retention:
        cases: [{ kept for: 1 month, rule: ZZ-N-99, says: A month., cites: Panel, level: refuse }]
        cases without a review: { kept for: 1 month, rule: ZZ-N-99 }
      """;
  private static final PartnershipId WRENFIELD = new PartnershipId("wrenfield");

  public JointAuditService joint() {
    return demo.casework.jointAudits();
  }

  public ScrutinyAuditService audits() {
    return demo.casework.scrutinyAudits();
  }

  public static TenantUser scrutineer(String partnership) {
    return new TenantUser(new PartnershipId(partnership), IMRAN);
  }

  public static TenantUser manager(String partnership) {
    return new TenantUser(new PartnershipId(partnership), new PersonId("carys-holloway"));
  }

  /** Opens a partnership from the template, in which no further action was taken for each child. */
  public void open(String id, String name, List<String> children) {
    PartnershipId partnership = new PartnershipId(id);
    LocalDate since = demo.clock.today().minusYears(1);
    var parameters =
        new TemplateParameters(
            partnership, name, BankHolidays.ENGLAND_AND_WALES, demo.clock.today());
    // Partnerships that begin with the same two letters use the same references.
    String words =
        "\nwords:\n  case reference: " + id.substring(0, 2).toUpperCase(Locale.ROOT) + "\n";
    String policy = InstallationFixture.TEXTS.begun("children", parameters).utf8();
    demo.installation.provision(
        partnership,
        ByteString.utf8(policy.replace("\nwords:\n", words) + RETENTION),
        demo.casework.now());
    List<DemoUser> users =
        DemoUser.fictional().stream().filter(user -> user.partnership().equals(WRENFIELD)).toList();
    demo.provisioner.appoint(partnership, users.get(0).holds(), since);
    // The scrutineer and the three partners, each without their roles in adults' reviews.
    for (DemoUser user : users.subList(1, 5)) {
      demo.onPeople(manager(id), new PersonCommand.NamePerson(user.person(), user.name()));
      demo.onPeople(manager(id), user.holds().get(0).toCommand(since));
    }
    children.forEach(child -> decide(id, child));
  }

  void decide(String partnership, String child) {
    JsonNode lines =
        DemoDataFiles.itemsOf(WRENFIELD, DemoDataFiles.read("decisions"))
            .iterator()
            .next()
            .path("lines")
            .deepCopy();
    ((ObjectNode) lines.get(0).path("facts")).put("person-name", child);
    TenantUser manager = manager(partnership);
    Framework framework = demo.caller(manager).framework();
    var dates = new DemoScriptDates(demo.clock.today(), BankHolidays.of(framework.bankHolidays()));
    new DemoScriptRunner(
            demo.casework,
            demo.documents,
            manager.partnership(),
            framework,
            dates,
            new DemoMeetingBook())
        .run(lines);
  }

  JointAuditChoice choice(Optional<String> outcome) {
    return joint().choice(IMRAN, ALL, outcome).orElseThrow();
  }

  Outcome<JointResult> draw(JointAuditChoice choice, int size, String... partnerships) {
    Map<String, String> types = new HashMap<>();
    Stream.of(partnerships).forEach(partnership -> types.put(partnership, ""));
    return joint()
        .draw(
            IMRAN,
            new JointDraw(choice.id(), ALL, choice.figure().outcome(), types, size, false),
            NOW);
  }

  public JointAuditView view(String id) {
    return joint().view(IMRAN, id).orElseThrow();
  }

  Outcome<ScrutinyAuditView> execute(JointAuditView.Part part, ScrutinyAuditCommand command) {
    return audits().execute(part.caller().user(), part.audit().reference(), command, NOW);
  }

  public Outcome<ScrutinyAuditView> saveWorksheet(
      JointAuditView.Part part, int position, String verdict, String text) {
    Map<String, Value> answers = new HashMap<>();
    for (PathwayQuestion question : ScrutinyRules.worksheet(part.audit().type())) {
      Field field = question.field();
      answers.put(
          field.id(),
          switch (field.kind()) {
            case YES_NO -> new Value.YesNo(true);
            case CHOICE -> new Value.Choice(field.options().get(0).id());
            default -> new Value.Text(text);
          });
    }
    answers.put(ScrutinyRules.VERDICT_ID, new Value.Choice(verdict));
    return execute(part, new ScrutinyAuditCommand.SaveWorksheet(position, answers));
  }

  /** Completes each worksheet with this verdict, and a word that only its partnership has. */
  public void complete(JointAuditView.Part part, String verdict) {
    for (JointAuditView.Row row : part.rows()) {
      if (row.reference().isPresent()) {
        requireSuccess(saveWorksheet(part, row.position(), verdict, canary(part)));
      }
    }
  }

  static String canary(JointAuditView.Part part) {
    return "Quill" + new StringBuilder(part.partnership().replace("-", "")).reverse();
  }

  Outcome<JointResult> conclude(String id, String text) {
    return joint().saveConclusions(IMRAN, id, text, view(id).revision(), NOW);
  }

  Outcome<JointResult> submit(String id) {
    return joint().submit(IMRAN, id, view(id).revision(), NOW);
  }

  public ScrutinyReport report(JointAuditView.Part part) {
    return audits().report(part.caller().user(), part.audit().reference()).orElseThrow();
  }

  /** Returns every row that a partnership has, in any table, as text. */
  String rowsOf(String partnership) throws SQLException {
    StringBuilder text = new StringBuilder();
    try (Connection connection = demo.installation.database().connect();
        Statement statement = connection.createStatement()) {
      List<String> tables = new ArrayList<>();
      try (ResultSet found =
          statement.executeQuery(
              "select table_name from information_schema.columns"
                  + " where table_schema = database() and column_name = 'partnership'")) {
        while (found.next()) {
          tables.add(found.getString(1));
        }
      }
      for (String table : tables) {
        try (ResultSet rows =
            statement.executeQuery(
                "select * from " + table + " where partnership = '" + partnership + "'")) {
          while (rows.next()) {
            for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
              byte[] cell = rows.getBytes(column);
              text.append(cell == null ? "" : new String(cell, StandardCharsets.UTF_8)).append(' ');
            }
          }
        }
      }
    }
    return text.toString();
  }

  /** Checks that no part's rows, export, emails or report hold anything of another part. */
  void assertNothingCrossed(JointAuditView audit) throws Exception {
    for (JointAuditView.Part part : audit.parts()) {
      String rows = rowsOf(part.partnership());
      String report = report(part).document().toString();
      String export = export(part);
      assertThat(List.of(rows, report, export)).allMatch(text -> text.contains(canary(part)));
      String held = rows + report + export + demo.mail(part.caller().user().partnership());
      for (JointAuditView.Part other : audit.parts()) {
        if (other.partnership().equals(part.partnership())) {
          continue;
        }
        List<String> theirs = new ArrayList<>(List.of(other.name(), canary(other)));
        references(other).stream()
            .filter(
                reference ->
                    demo.read(
                        part.caller().user(),
                        request -> request.data().caseOf(reference).isEmpty()))
            .forEach(theirs::add);
        assertThat(theirs).as(part.partnership()).noneMatch(held::contains);
      }
    }
  }

  private String export(JointAuditView.Part part) throws Exception {
    TenantUser unit =
        DemoUser.everyone()
            .map(user -> new TenantUser(part.caller().user().partnership(), user.person()))
            .filter(
                user ->
                    demo.casework
                        .partnerships()
                        .resolveCaller(user)
                        .filter(Caller::inBusinessUnit)
                        .isPresent())
            .findFirst()
            .orElseThrow();
    var signer =
        new TreeHeadSigner(
            demo.store, SigningKey.generate(), demo.installation.headsFolder(), demo.clock);
    byte[] zip =
        new CaseExportService(demo.store, demo.cache, demo.clock, signer)
            .ofCase(unit, part.audit().reference())
            .orElseThrow()
            .content()
            .array();
    StringBuilder text = new StringBuilder();
    try (var files = new ZipInputStream(new ByteArrayInputStream(zip))) {
      while (files.getNextEntry() != null) {
        text.append(new String(files.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return text.toString();
  }

  static List<String> references(JointAuditView.Part part) {
    return part.rows().stream().flatMap(row -> row.reference().stream()).toList();
  }
}
