package org.candour.application.cases.protections;

import static org.candour.application.PanelFixture.done;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipInputStream;
import org.candour.application.SearchScenario;
import org.candour.application.Siblings;
import org.candour.application.cases.family.Families;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.NoteCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.application.records.audittrail.CaseExportService;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.domain.journal.ProtectionKey;
import org.candour.engine.Northshire;
import org.candour.engine.tasks.ProtectionTask;
import org.candour.persistence.TestStore;
import org.candour.proof.SigningKey;
import org.candour.proof.TreeHeadDirectory;

/** A case whose protections the business manager reads and decides on. */
record ProtectedFamily(Siblings in) {
  static final String MOTHER = "relative-1";
  static final ProtectionKey ADDRESS = ProtectionKey.address(MOTHER);
  static final ProtectionKey MARK = ProtectionKey.doNotContact(MOTHER);
  static final String REASON = "Checked with the police.";

  static ProtectedFamily refer(SearchScenario at, String child, String... relatives) {
    Siblings family = new Siblings(at.panel(), Northshire.FIRST, at.refer(child, "A fall."));
    for (String details : relatives) {
      family.execute(new FamilyCommand.AddRelative(Families.details(details)));
    }
    return new ProtectedFamily(family);
  }

  String reference() {
    return in.reference();
  }

  ProtectionsView seenBy(TenantUser user) {
    return in.casework().protections().view(user, reference()).orElseThrow();
  }

  List<ProtectionsView.Row> rows() {
    return seenBy(in.manager()).rows();
  }

  ProtectionsView.Row row(ProtectionKey.Type type) {
    return rows().stream().filter(row -> row.key().type() == type).findFirst().orElseThrow();
  }

  Outcome<ProtectionsView.Reviewed> execute(TenantUser user, ProtectionCommand command) {
    return in.casework().protections().execute(user, reference(), command, CommandOptions.now());
  }

  Outcome<ProtectionsView.Reviewed> execute(ProtectionCommand command) {
    return execute(in.manager(), command);
  }

  void keepAll() {
    rows().forEach(row -> done(execute(new ProtectionCommand.KeepProtection(row.key()))));
  }

  List<String> lift(ProtectionKey key, String... copies) {
    return done(execute(new ProtectionCommand.LiftProtection(key, REASON, List.of(copies))))
        .notes();
  }

  void liftAll() {
    rows().forEach(row -> lift(row.key()));
  }

  List<String> allow(ProtectionKey key, String phrase) {
    return done(execute(new ProtectionCommand.AllowPhrase(key, phrase, REASON))).notes();
  }

  void change(String details) {
    in.execute(new FamilyCommand.ChangeFamilyMember(MOTHER, Families.details(details)));
  }

  void note(String text) {
    done(
        in.casework()
            .sharedNotes()
            .add(
                in.manager(),
                reference(),
                new NoteCommand.AddCaseNote(text),
                CommandOptions.now()));
  }

  /** Returns the case's entries as a download gives them. */
  String download() {
    return List.copyOf(in.view().withoutRestricted().history()).toString();
  }

  /** Returns the text of every file in the case's export. */
  String export(Path heads) throws IOException {
    TestStore db = in.at().db();
    InstantSource clock = in.at()::now;
    var signer =
        new TreeHeadSigner(db.store(), SigningKey.generate(), new TreeHeadDirectory(heads), clock);
    byte[] export =
        new CaseExportService(db.store(), db.cache(in.framework()), clock, signer)
            .ofCase(in.manager(), reference())
            .orElseThrow()
            .content()
            .array();
    StringBuilder text = new StringBuilder();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(export))) {
      while (zip.getNextEntry() != null) {
        text.append(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return text.toString();
  }

  /** Counts the stored tasks of checking its protections. */
  long tasks() {
    TestStore db = in.at().db();
    String id = db.caseId(reference());
    return db.get(
            tx ->
                tx.repository(TaskRepository.class)
                    .ofCases(db.here(), List.of(id), Set.of(ProtectionTask.STEP)))
        .getOrDefault(id, List.of())
        .size();
  }
}
