package org.candour.deploy.demo;

import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.done;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.candour.application.assurance.evidence.Evidence;
import org.candour.application.assurance.evidence.EvidenceSelection;
import org.candour.application.assurance.evidence.EvidenceService;
import org.candour.application.assurance.evidence.FileReason;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.TenantUser;
import org.candour.deploy.fixture.TestNode;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** Test fixture: MK Together without its cases, and ways to add reviews and read a download. */
public final class EvidenceFixture implements AutoCloseable {
  private static final PartnershipId MK = new PartnershipId("mk-together");
  public static final TenantUser MANAGER = new TenantUser(MK, new PersonId("grace-adeyemi"));
  public static final TenantUser SCRUTINEER = new TenantUser(MK, new PersonId("imran-qureshi"));
  public static final TenantUser MEMBER = new TenantUser(MK, new PersonId("sunil-mehra"));

  public final LearningFixture demo = new LearningFixture();
  public final EvidenceService service =
      new EvidenceService(demo.store, demo.cache, demo.clock, TestNode.STORAGE);

  public EvidenceFixture() {
    demo.open(MANAGER);
  }

  /** A download, unzipped. */
  public record Download(String document, Map<String, byte[]> files) {}

  /** Opens a review with one finding on a theme, which led to one action. */
  public String review(String name, String theme) {
    return demo.run(
        MANAGER,
        """
        - refer: learning-exercise
          agency: mkuh
          facts: { subject: adult, subject-name: %s, incident-on: T-6, died: false, near-miss: true, threshold-disputed: false }
          answers: { reason: A near miss., group-member: A manager, statutory-instead: false, threshold-disputed: false }
        - { do: decide, review: review-1, step: suitability, option: accepted, answers: { feedback: It has learning. }, basis: report, happened: T+0 }
        - do: agree-actions
          review: review-1
          recommends: Confirm that care has restarted.
          actions: [{ what: Change the checklist., measure: Every checklist has a time., agency: mkuh, by: T+30 }]
        - { do: record-finding, review: review-1, text: Care had not restarted., themes: [%s], addressedBy: [recommendation-1] }
        """
            .formatted(name, theme));
  }

  /** Attaches evidence to an action, with a reason that allows any name in it. */
  public FileView attach(String reference, int action, String name, byte[] content) {
    return attach(
        new AttachmentTarget.InCase(
            reference,
            Optional.of(new ReviewStepKey(REVIEW, "action-" + action)),
            Optional.empty()),
        name,
        content);
  }

  public FileView attach(String reference, String name, String text) {
    return attach(reference, 1, name, text.getBytes(StandardCharsets.UTF_8));
  }

  FileView attach(AttachmentTarget target, String name, byte[] content) {
    try {
      return done(
          demo.attachments.attach(
              MANAGER,
              target,
              new IncomingFile(name, new ByteArrayInputStream(content)),
              NOW.confirmingMatches("The owner knows the family.")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Selects the last twelve months, on a theme unless it is empty. */
  public EvidenceSelection on(String theme) {
    return new EvidenceSelection(
        demo.today().minusYears(1),
        demo.today(),
        Optional.empty(),
        Optional.of(theme).filter(id -> !id.isEmpty()));
  }

  public Evidence check(TenantUser user, String theme) {
    return done(service.check(user, on(theme)));
  }

  public Download download(TenantUser user, String theme, Map<String, FileReason> reasons)
      throws IOException {
    return download(user, on(theme), reasons);
  }

  Download download(TenantUser user, EvidenceSelection selection, Map<String, FileReason> reasons)
      throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    done(service.download(user, selection, reasons)).writeTo(out);
    Map<String, byte[]> files = unzip(out.toByteArray());
    byte[] word = Objects.requireNonNull(files.remove("Evidence of learning from reviews.docx"));
    return new Download(
        new String(unzip(word).get("word/document.xml"), StandardCharsets.UTF_8)
            .replace("</w:p>", "\n")
            .replaceAll("<[^>]+>", ""),
        files);
  }

  private static Map<String, byte[]> unzip(byte[] file) throws IOException {
    Map<String, byte[]> entries = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(file))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        entries.put(entry.getName(), zip.readAllBytes());
      }
    }
    return entries;
  }

  @Override
  public void close() {
    demo.close();
  }
}
