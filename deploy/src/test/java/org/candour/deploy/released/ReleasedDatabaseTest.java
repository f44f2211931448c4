package org.candour.deploy.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.OpenedFile;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.config.BundledFrameworks;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Migrates and reads the two newest databases without a server. Migrating also fails if any
 * released migration was edited, because the database holds its checksum. {@link ReleasedDataIT}
 * opens the others.
 */
@Tag("database")
@DisplayName("The database of a recent release")
class ReleasedDatabaseTest {
  private static final Pattern FILE_URL =
      Pattern.compile(
          "/api/partnerships/(?<partnership>[^/]+)/"
              + "(cases/(?<reference>[^/]+)|bodies/(?<body>[^/]+)/meetings/(?<meeting>[^/]+))"
              + "(/files|/business/(?<item>[^/]+)/papers)/(?<file>[^/]+)");

  private static final Pattern REFERRAL_FILE_URL =
      Pattern.compile(
          "/api/partnerships/(?<partnership>[^/]+)/public-referrals/(?<referral>[^/]+)"
              + "/files/(?<file>[^/]+)");

  /**
   * In the sample of 1.2.0, a case with a carried conflict of interest, and two with hidden
   * addresses.
   */
  private static final Set<String> PROTECTED =
      Set.of("MK-2027-0010", "MK-2027-0012", "MK-2027-0024");

  @ParameterizedTest
  @EnumSource(names = {"JANUARY_4", "JANUARY_5"})
  void opens_with_its_cases_deadlines_figures_files_and_signed_heads(Release release)
      throws Exception {
    JsonNode expected = release.readJson("expected.json");
    try (InstallationFixture installation =
        InstallationFixture.on(release.loadDatabase().migrate())) {
      Release.assertVerifies(installation.database(), release.heads());

      Store store = installation.store();
      new ReleasedFigures(release).assertUnchangedIn(store);
      ReferenceDataCache cache = new ReferenceDataCache(InstallationFixture.TEXTS);
      FileStorageConfig storage =
          FileStorageConfig.of(FileKeys.read(release.folder().resolve("files.key")));
      Casework casework = new Casework(store, cache, release::endOfDay, storage);
      for (Map.Entry<String, JsonNode> reader : expected.get("read as").properties()) {
        verifyCases(
            store,
            casework,
            user(reader.getKey(), reader.getValue()),
            expected.get("cases").get(reader.getKey()));
      }
      expected.get("found").forEach(search -> verifySearch(casework, search));

      AttachmentService attachments =
          new AttachmentService(store, cache, release::endOfDay, storage);
      for (JsonNode file : expected.get("files")) {
        verifyFile(file, open(casework, attachments, file));
      }
      verifyFrameworksAreUnchanged(store);
      if (release == Release.JANUARY_4) {
        ReleasedProtectionsTest.assertNobodyReadsMore(
            installation, "mk-together", PROTECTED::contains);
      }
    }
  }

  private static void verifyCases(
      Store store, Casework casework, TenantUser reader, JsonNode cases) {
    assertThat(casework.lists().cases(reader, "", 1).rows())
        .map(ListRows.CaseRow::reference)
        .containsExactlyInAnyOrderElementsOf(
            ExpectedData.listed(reader.partnership().value(), cases));
    for (Map.Entry<String, JsonNode> expected : cases.properties()) {
      String reference = expected.getKey();
      CaseView view =
          casework
              .cases()
              .view(reader, reference)
              .orElseThrow(() -> new AssertionError(reference + " does not open"));
      // The sample lists what this reader sees, which leaves out a scrutineer's drafts.
      List<Long> visible = view.history().stream().map(JournalEntry::sequence).toList();
      List<StoredEntry> entries =
          store.inTransaction(tx -> tx.journals().of(reader.partnership(), view.id())).stream()
              .filter(entry -> visible.contains(entry.sequence()))
              .toList();

      assertThat(entries)
          .as(reference)
          .map(StoredEntry::kind)
          .isEqualTo(ExpectedData.texts(expected.getValue().get("kinds")));
      assertThat(entries)
          .as(reference)
          .map(entry -> entry.hash().hex())
          .endsWith(expected.getValue().get("hash").asText());
      assertThat(view.assessment().reviews()).as(reference).isNotEmpty();
    }
  }

  private static void verifySearch(Casework casework, JsonNode search) {
    TenantUser user = user(search.get("in").asText(), search.get("as"));
    assertThat(casework.lists().find(user, search.get("text").asText(), 1).rows())
        .as(search.toString())
        .map(ListRows.CaseRow::reference)
        .isEqualTo(ExpectedData.texts(search.get("cases")));
  }

  private static Optional<OpenedFile> open(
      Casework casework, AttachmentService attachments, JsonNode file) {
    Matcher referral = REFERRAL_FILE_URL.matcher(file.get("get").asText());
    if (referral.matches()) {
      TenantUser reader = user(referral.group("partnership"), file.get("as"));
      return casework
          .referralInbox()
          .view(reader, referral.group("referral"))
          .flatMap(view -> view.file(referral.group("file")))
          .flatMap(found -> attachments.openChecked(reader, found));
    }
    Matcher url = FILE_URL.matcher(file.get("get").asText());
    assertThat(url.matches()).as(file.toString()).isTrue();
    AttachmentTarget target =
        url.group("reference") != null
            ? new AttachmentTarget.InCase(url.group("reference"))
            : new AttachmentTarget.AtMeeting(
                url.group("body"), url.group("meeting"), Optional.ofNullable(url.group("item")));
    return attachments.open(
        user(url.group("partnership"), file.get("as")), target, url.group("file"));
  }

  private static void verifyFile(JsonNode file, Optional<OpenedFile> opened) throws IOException {
    assertThat(opened.isPresent()).as("opens: %s", file).isEqualTo(file.has("sha256"));
    if (opened.isPresent()) {
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      opened.get().writeTo(content);
      assertThat(ByteString.of(content.toByteArray()).sha256().hex())
          .as(file.get("get").asText())
          .isEqualTo(file.get("sha256").asText());
    }
  }

  /** Each bundled partnership was opened on the version that the release shipped. */
  private static void verifyFrameworksAreUnchanged(Store store) {
    for (PartnershipId partnership : BundledFrameworks.partnerships()) {
      store.inTransaction(tx -> tx.partnerships().frameworks(partnership)).stream()
          .findFirst()
          .ifPresent(
              shipped ->
                  assertThat(
                          ByteString.of(BundledFrameworks.text(partnership, shipped.version()))
                              .sha256()
                              .hex())
                      .as("released version %d of %s", shipped.version(), partnership)
                      .isEqualTo(shipped.text().sha256().hex()));
    }
  }

  private static TenantUser user(String partnership, JsonNode person) {
    return new TenantUser(new PartnershipId(partnership), new PersonId(person.asText()));
  }
}
