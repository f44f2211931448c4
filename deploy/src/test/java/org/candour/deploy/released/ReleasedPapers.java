package org.candour.deploy.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.poi.xwpf.extractor.XWPFWordExtractor;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.candour.application.Casework;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.meetings.minutes.MinutesPaper;
import org.candour.application.meetings.packs.PackPdfGenerator;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackView;
import org.candour.application.meetings.packs.PackWorkTrigger;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.Commands;
import org.candour.document.write.pdf.DocxWriter;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.PdfPrinter;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * Test fixture: prints the papers that were signed, sent or confirmed in release 1.2.0, as their
 * downloads do, and reads their words back with independent readers.
 */
final class ReleasedPapers {
  static final Release RELEASE = Release.JANUARY_4;

  static final TenantUser MANAGER = user("mk-together", "grace-adeyemi");
  static final TenantUser DUDLEY_MANAGER = user("dudley", "angela-dunn");
  static final String DUDLEY_CASE = "DU-2027-0004";
  static final String PACKED_CASE = "MK-2027-0002";
  static final String MINUTED_CASE = "MK-2027-0003";

  /** She is on the panel, but may not read the case that its minutes are about. */
  private static final TenantUser MEMBER = user("mk-together", "helen-marsh");

  static final String CASE_MEETING = "01mbcxvxzt36q7xkzcvmzr513b";
  static final String BUSINESS_MEETING = "01mbcxwkc8vzc2ywwqk5xtgz59";
  private static final PackTarget SENT_PACK =
      new PackTarget.OfMeeting("lcrp", "01mbcxvn1kbhfm5hm5av91j7n6");

  private final PdfPrinter printer = new PdfPrinter();
  private final Casework casework;
  private final PackService packs;
  private final PackPdfGenerator packPdfs;

  ReleasedPapers(Store store) throws IOException {
    this(store, RELEASE.endOfDay());
  }

  ReleasedPapers(Store store, Instant now) throws IOException {
    ReferenceDataCache cache = new ReferenceDataCache(InstallationFixture.TEXTS);
    InstantSource clock = () -> now;
    FileStorageConfig storage =
        FileStorageConfig.of(FileKeys.read(RELEASE.folder().resolve("files.key")));
    PackWorkTrigger trigger = new PackWorkTrigger();
    casework = new Casework(store, cache, clock, storage);
    packs = new PackService(store, cache, clock, storage, trigger);
    packPdfs = new PackPdfGenerator(store, cache, clock, storage, trigger);
  }

  /** Returns the words of every paper, by the name of the file that holds what 1.2.0 printed. */
  Map<String, String> printAll() throws IOException {
    Map<String, GeneratedPaper> papers =
        Map.of(
            "report-mk-together",
            report(MANAGER, "MK-2027-0022"),
            "report-dudley",
            dudleyReport(),
            "minutes-of-a-case",
            minutesOfACase(),
            "minutes-of-a-withheld-case",
            minutes(MEMBER, "lcrp", CASE_MEETING),
            "minutes-of-other-business",
            minutes(MANAGER, "csp", BUSINESS_MEETING));
    Map<String, String> words = new TreeMap<>();
    for (Map.Entry<String, GeneratedPaper> paper : papers.entrySet()) {
      words.put(paper.getKey() + ".pdf.txt", asPdf(paper.getValue()));
      words.put(paper.getKey() + ".docx.txt", asWord(paper.getValue()));
    }
    words.put("pack.pdf.txt", pack());
    return words;
  }

  Casework casework() {
    return casework;
  }

  GeneratedPaper dudleyReport() {
    return report(DUDLEY_MANAGER, DUDLEY_CASE);
  }

  GeneratedPaper minutesOfACase() {
    return minutes(MANAGER, "lcrp", CASE_MEETING);
  }

  private GeneratedPaper report(TenantUser reader, String reference) {
    return casework.reports().paper(reader, reference, "review-1").orElseThrow();
  }

  private GeneratedPaper minutes(TenantUser reader, String body, String meeting) {
    return MinutesPaper.of(
        casework.minutes().view(reader, body, meeting, Optional.of(1)).orElseThrow());
  }

  PackView packView() {
    return packs.view(MANAGER, SENT_PACK, 1).orElseThrow();
  }

  /** The database has no PDF of this pack, so it is built from its layout. */
  String pack() throws IOException {
    return pack(SENT_PACK);
  }

  void makePack(PackTarget target) {
    Commands.done(packs.make(MANAGER, target));
    packPdfs.run("test", false);
  }

  String pack(PackTarget target) throws IOException {
    assertThat(packs.requestPdf(MANAGER, target, 1)).isPresent();
    packPdfs.run("test", false);
    ByteArrayOutputStream pdf = new ByteArrayOutputStream();
    packs.open(MANAGER, target, 1).orElseThrow().content().writeTo(pdf);

    return textOfPdf(pdf.toByteArray());
  }

  private String asPdf(GeneratedPaper paper) throws IOException {
    ByteArrayOutputStream pdf = new ByteArrayOutputStream();
    printer.print(paper, pdf);
    return textOfPdf(pdf.toByteArray());
  }

  static String asWord(GeneratedPaper paper) throws IOException {
    ByteArrayOutputStream docx = new ByteArrayOutputStream();
    new DocxWriter().write(paper, docx);
    try (XWPFWordExtractor extractor =
        new XWPFWordExtractor(new XWPFDocument(new ByteArrayInputStream(docx.toByteArray())))) {
      return extractor.getText();
    }
  }

  private static String textOfPdf(byte[] pdf) throws IOException {
    try (PDDocument document = Loader.loadPDF(pdf)) {
      return new PDFTextStripper().getText(document);
    }
  }

  private static TenantUser user(String partnership, String person) {
    return new TenantUser(new PartnershipId(partnership), new PersonId(person));
  }
}
