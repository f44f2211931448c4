package org.candour.deploy.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The mail server that is set")
class MailSettingsTest {
  private static final Map<String, String> LEAST =
      Map.of(
          "CANDOUR_MAIL_HOST", "mail.example.org",
          "CANDOUR_MAIL_FROM", "candour@example.org",
          "CANDOUR_ADDRESS_PUBLIC", "https://candour.example.org");

  private static Map<String, String> with(String... more) throws StartupException {
    Map<String, String> all = new HashMap<>(LEAST);
    for (int i = 0; i < more.length; i += 2) {
      all.put(more[i], more[i + 1]);
    }
    return MailSettings.applicationProperties(new LauncherSettings(new Properties(), all));
  }

  @Test
  void is_absent_unless_configured() throws StartupException {
    assertEquals(
        Map.of(),
        MailSettings.applicationProperties(new LauncherSettings(new Properties(), Map.of())));
  }

  @Test
  void encrypts_unless_it_is_told_otherwise() throws StartupException {
    assertEquals("starttls", with().get("candour.mail.encryption"));
    assertEquals("587", with().get("candour.mail.port"));
  }

  @Test
  void is_given_a_password_from_a_file_that_others_cannot_read(@TempDir Path folder)
      throws Exception {
    Path file = Files.writeString(folder.resolve("password"), "secret\n");
    String[] signsIn = {
      "CANDOUR_MAIL_USER", "candour", "CANDOUR_MAIL_PASSWORD_FILE", file.toString()
    };
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    assertRefused("chmod", signsIn);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    assertEquals("secret", with(signsIn).get("candour.mail.password"));
  }

  @Test
  void is_refused_where_it_cannot_work() {
    assertRefused("candour.mail.from", "CANDOUR_MAIL_FROM", "");
    assertRefused("candour.mail.from", "CANDOUR_MAIL_FROM", "The Partnership");
    assertRefused("candour.address.public", "CANDOUR_ADDRESS_PUBLIC", "");
    assertRefused("candour.mail.encryption", "CANDOUR_MAIL_ENCRYPTION", "ssl");
    assertRefused("candour.mail.password", "CANDOUR_MAIL_USER", "candour");
    assertRefused(
        "would be sent unencrypted",
        "CANDOUR_MAIL_USER",
        "candour",
        "CANDOUR_MAIL_PASSWORD",
        "secret",
        "CANDOUR_MAIL_ENCRYPTION",
        "none");
  }

  private static void assertRefused(String message, String... more) {
    String refused =
        String.valueOf(assertThrows(StartupException.class, () -> with(more)).getMessage());
    assertTrue(refused.contains(message), refused);
  }
}
