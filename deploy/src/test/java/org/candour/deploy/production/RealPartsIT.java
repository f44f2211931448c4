package org.candour.deploy.production;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.production.KeycloakBackedService.ANN;
import static org.candour.deploy.production.KeycloakBackedService.BOB;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Page;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.candour.deploy.browser.Chromium;
import org.candour.deploy.launch.CommandRun;
import org.candour.deploy.production.UnprivilegedHost.Server;
import org.candour.proof.TreeHeadDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the release archive in production mode with the servers that an operator would use, and no
 * stand-in. Their output is in {@code target/it/real-parts}.
 *
 * <p>It runs as an unprivileged user, with nginx, Keycloak, Exim, SeaweedFS and clamd as ordinary
 * processes on loopback. The test takes a case from referral to decision, ends a person's sessions,
 * reads the security log and runs {@code check}. It then restores an encrypted backup into an empty
 * database and bucket, and compares the case and its files.
 */
@Tag("alone")
@Tag("long")
@DisplayName("The release, with nginx, Keycloak, Exim, SeaweedFS and clamd")
class RealPartsIT {
  private static final String CHILD = "Hazel Quillfeather";
  private static final String FIRST_BUCKET = "first";
  private static final String SECOND_BUCKET = "second";
  private static final Map<String, String> OWNER =
      Map.of(
          "CANDOUR_DB_OWNER_USER", ExternalDatabaseFixture.OWNER,
          "CANDOUR_DB_OWNER_PASSWORD", ExternalDatabaseFixture.OWNER_PASSWORD);

  /** The second is larger than nginx's default limit, and is stored in several chunks. */
  private static final Map<String, byte[]> FILES =
      Map.of("Zoë’s note.txt", lines(1), "Chronology.txt", lines(60_000));

  @AutoClose private UnprivilegedHost host;
  @AutoClose private SeaweedFsServer store;
  @AutoClose private ExternalDatabaseFixture database;
  @AutoClose private Chromium chromium;
  private InstalledRelease release;
  private NginxServer proxy;
  private EximServer mail;

  @Test
  void takes_a_case_to_a_decision_and_restores_it_from_an_encrypted_backup() throws Exception {
    install();
    Server service = release.start();
    assertThat(Files.getAttribute(Path.of("/proc/" + service.process().pid()), "unix:uid"))
        .isNotEqualTo(0);

    RealPartsUser ann = signIn("ann@example.org");
    RealPartsUser bob = inviteBobByEmail(ann);
    String aCase = ann.refers(CHILD);
    attachFiles(ann, aCase);
    ann.recordsDecision(aCase, ANN, BOB);
    ann.signsOutEverywhere(BOB);
    bob.mustGiveCredentialsAgain();
    Map<String, byte[]> exported = ann.exports(aCase);
    Map<String, byte[]> objects = filesIn(FIRST_BUCKET);
    assertThat(new String(exported.get("journal.jsonl"), UTF_8).lines()).hasSizeGreaterThan(5);

    Path backup = backUp();
    checkEveryPart();
    release.run(OWNER, "restore", backup.toString(), "no-keys").expect(2, "Candour is running");
    ann.refers("Rowan Afterward");
    service.stop();
    assertEveryEntryIsSigned();
    assertSecurityEventsWereLogged(service);
    assertProxyExplainsTheOutage(ann.page(), aCase);

    restoreOnEmptyStorage(backup);
    release.start();
    RealPartsUser annAgain = signIn("ann@example.org");
    Map<String, byte[]> restored = annAgain.exports(aCase);
    for (String part : List.of("journal.jsonl", "values.jsonl")) {
      assertThat(restored.get(part)).as(part).isNotEmpty().isEqualTo(exported.get(part));
    }
    for (String name : FILES.keySet()) {
      assertThat(annAgain.downloads(aCase, name)).as(name).isEqualTo(FILES.get(name));
    }
    assertThat(filesIn(SECOND_BUCKET)).containsExactlyInAnyOrderEntriesOf(objects);
    annAgain.opensAccountPages(release.settings().get("CANDOUR_SIGN_IN_ACCOUNT_PAGE"));
    annAgain.signsOut();
  }

  /**
   * Runs after a failure too, which a refusal may explain. A browser asks for the icon unprompted.
   */
  @AfterEach
  void assertProxyRefusedNoSignInRequest() throws IOException {
    if (proxy != null) {
      assertThat(proxy.refusedSignInUrls()).isSubsetOf("/favicon.ico");
    }
  }

  private void install() throws Exception {
    host = new UnprivilegedHost(Path.of("target/it/real-parts"));
    LoopbackCertificate tls = LoopbackCertificate.create(host);
    release = new InstalledRelease(host, tls);
    proxy = new NginxServer(host, release.folder());
    KeycloakServer keycloak = KeycloakServer.beginBehind(proxy, host, release.folder());
    mail = new EximServer(host, tls);
    store = new SeaweedFsServer(host);
    database = ExternalDatabaseFixture.start();

    host.directory("var/lib/candour");
    host.directory("etc/candour/secrets");
    host.write("etc/candour/secrets/db-password", ExternalDatabaseFixture.RUNTIME_PASSWORD);
    host.write("etc/candour/secrets/sign-in-secret", KeycloakServer.PAGES_SECRET);
    Map<String, String> settings = release.settings();
    settings.replaceAll(
        (name, value) ->
            value
                .replace("https://candour.example.org", proxy.serviceUrl().toString())
                .replace("https://sign-in.example.org", proxy.signInUrl().toString()));
    settings.put("CANDOUR_LOG_OUTPUT", "stdout");
    settings.put("CANDOUR_PORT", Integer.toString(proxy.servicePort()));
    settings.put("CANDOUR_METRICS_PORT", Integer.toString(StablePorts.next()));
    settings.put("CANDOUR_PARTNERSHIPS", RealPartsUser.PARTNERSHIP);
    settings.put("CANDOUR_FIRST_USERS", RealPartsUser.PARTNERSHIP + "=" + ANN + " Ann Carter");
    settings.putAll(mail.settings());
    settings.putAll(new ClamAvServer(host).settings());
    useStorage(FIRST_BUCKET);

    release.run(Map.of(), "backup-key", settings.get("CANDOUR_BACKUP_KEY")).expect(0);
    release.run(OWNER, "migrate").expect(0);
    chromium = Chromium.start();
    keycloak.await();
    // An imported user lacks the role that opens the account pages.
    String role = keycloak.admin("GET", "/roles/default-roles-candour", "").toString();
    keycloak.admin("POST", "/users/" + ANN + "/role-mappings/realm", "[" + role + "]");
  }

  /** Leaves out the mark that a running service rewrites every minute. */
  private Map<String, byte[]> filesIn(String bucket) throws Exception {
    Map<String, byte[]> objects = new HashMap<>(store.objects(bucket));
    objects.keySet().removeIf(key -> key.startsWith("health-check/"));
    return objects;
  }

  private void useStorage(String newBucket) {
    release.settings().put("CANDOUR_DB_URL", database.settings().get("CANDOUR_DB_URL"));
    release.settings().putAll(store.createBucket(newBucket));
  }

  private RealPartsUser signIn(String address) {
    return RealPartsUser.signIn(chromium, proxy.serviceUrl(), address);
  }

  private RealPartsUser inviteBobByEmail(RealPartsUser ann) {
    ann.invitesToPanel("Bob Dean", "bob@example.org");
    MimeMessage email = mail.awaitEmailTo("bob@example.org");
    String link = KeycloakBackedService.linkIn(KeycloakBackedService.plainText(email));
    assertThat(link).startsWith(proxy.serviceUrl() + "/");
    RealPartsUser bob = signIn("bob@example.org");
    bob.acceptsInvitation("Bob Dean", link);
    return bob;
  }

  private void assertEveryEntryIsSigned() throws Exception {
    TreeHeadDirectory heads =
        new TreeHeadDirectory(Path.of(release.settings().get("CANDOUR_HOME"), "heads"));
    long signed = heads.newest(RealPartsUser.PARTNERSHIP).orElseThrow().head().entries();
    assertThat(database.query("select count(*) from journal_entry"))
        .containsExactly(Long.toString(signed));
  }

  private static void assertSecurityEventsWereLogged(Server service) throws IOException {
    String log = Files.readString(service.log());
    ObjectMapper json = new ObjectMapper();
    List<String> events = new ArrayList<>();
    for (String record : log.lines().filter(line -> line.startsWith("{")).toList()) {
      events.add(json.readTree(record).path("event").asText());
    }
    assertThat(events)
        .contains("sign-in", "role-changed", "upload-infected", "sessions-ended", "data-exported");
    assertThat(log).doesNotContain(CHILD, "Bob Dean", "bob@example.org", "Infected.txt");
  }

  private void attachFiles(RealPartsUser ann, String aCase) throws Exception {
    for (String name : FILES.keySet()) {
      ann.uploads(aCase, name, FILES.get(name));
      ann.user().assertShows("Your files have been attached");
      assertThat(ann.downloads(aCase, name)).as(name).isEqualTo(FILES.get(name));
    }
    ann.uploads(aCase, "Infected.txt", ("A note. " + ClamAvServer.MARKER).getBytes(UTF_8));
    ann.user().assertShows("was not attached because it contains a virus (" + ClamAvServer.VIRUS);
    ann.page().navigate(aCase + "/files");
    assertThat(ann.page().locator("main").innerText()).doesNotContain("Infected.txt");

    List<String> stored =
        store.objects(FIRST_BUCKET).values().stream()
            .map(object -> new String(object, ISO_8859_1))
            .toList();
    assertThat(stored.stream().mapToInt(String::length).sum())
        .isGreaterThan(FILES.values().stream().mapToInt(file -> file.length).sum());
    assertThat(stored.stream().filter(object -> object.contains(CHILD)).count()).isZero();
    assertThat(database.query("select count(*) from file_piece")).containsExactly("0");
  }

  /** Backs up as the systemd timer does. A backup without the key shows that the search works. */
  private Path backUp() throws IOException, InterruptedException {
    Path plain = host.directory("var/lib/plain-backups").resolve("monday");
    Map<String, String> withoutKey = new HashMap<>(OWNER);
    withoutKey.put("CANDOUR_BACKUP_KEY", "");
    release.run(withoutKey, "backup", plain.toString(), "no-keys").expect(2, "backup-encryption");
    withoutKey.put("CANDOUR_SAFEGUARDS_WAIVED", "maintained-server,backup-encryption");
    release.run(withoutKey, "backup", plain.toString(), "no-keys").expect(0);
    assertThat(filesThatNameTheChild(plain)).isNotEmpty();

    Path backup = host.directory("var/lib/candour-backups").resolve("monday");
    release.run(OWNER, "backup", backup.toString(), "no-keys").expect(0);
    assertThat(filesThatNameTheChild(backup)).isEmpty();
    return backup;
  }

  private static List<Path> filesThatNameTheChild(Path backup) throws IOException {
    String hexadecimal = HexFormat.of().formatHex(CHILD.getBytes(UTF_8));
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(backup)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String text = new String(decompressed(Files.readAllBytes(file)), ISO_8859_1);
        if (text.contains(CHILD) || text.toLowerCase(Locale.ROOT).contains(hexadecimal)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  private static byte[] decompressed(byte[] content) throws IOException {
    if (content.length < 2 || content[0] != 0x1f || content[1] != (byte) 0x8b) {
      return content;
    }
    try (InputStream gzip = new GZIPInputStream(new ByteArrayInputStream(content))) {
      return gzip.readAllBytes();
    }
  }

  private void checkEveryPart() throws IOException, InterruptedException {
    CommandRun check = release.run(Map.of(), "check", "--mail-to", "operator@example.org");
    check.expect(0);
    for (String part :
        List.of("backups", "public address", "sign-in", "mail", "file store", "virus scanner")) {
      assertThat(check.output()).containsPattern("(?m)^OK +" + part);
    }
    mail.awaitEmailTo("operator@example.org");
  }

  private void assertProxyExplainsTheOutage(Page page, String aCase) {
    assertThat(page.navigate(aCase).status()).isEqualTo(502);
    assertThat(page.locator("h1").innerText()).isEqualTo("Sorry, the service is unavailable");
    APIResponse api = page.request().get(proxy.serviceUrl() + "/api/partnerships");
    assertThat(api.status()).isEqualTo(502);
    assertThat(api.headers()).containsEntry("content-type", "application/problem+json");
  }

  /** Loses the database, the bucket and the data directory. Only the keys were kept elsewhere. */
  private void restoreOnEmptyStorage(Path backup) throws Exception {
    Path keys = host.copy(Path.of(release.settings().get("CANDOUR_HOME"), "keys"), "kept-keys");
    release.settings().put("CANDOUR_HOME", host.path("var/lib/candour/new-home").toString());
    store.deleteBucket(FIRST_BUCKET);
    database.close();
    database = ExternalDatabaseFixture.start();
    useStorage(SECOND_BUCKET);

    release.run(OWNER, "restore", backup.toString(), keys.toString()).expect(0);
    release.run(OWNER, "migrate").expect(0);
  }

  private static byte[] lines(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(number -> "Entry " + number + " about " + CHILD + ".\n")
        .collect(Collectors.joining())
        .getBytes(UTF_8);
  }
}
