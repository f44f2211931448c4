package org.candour.deploy.production;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.candour.deploy.launch.Polling;

/**
 * Debian's Exim, which requires STARTTLS and a password. It delivers everything to one local
 * directory, and looks nothing up in the DNS.
 */
final class EximServer {
  private static final String PASSWORD = "an invented mail password";
  private static final String CONFIGURATION =
      """
      exim_path = FOLDER/usr/sbin/exim4
      spool_directory = FOLDER/spool
      log_file_path = FOLDER/%slog
      pid_file_path = FOLDER/exim.pid
      keep_environment = ^LD_ : ^NSS_WRAPPER_
      primary_hostname = localhost
      helo_lookup_domains =
      local_interfaces = 127.0.0.1.PORT
      tls_certificate = CERTIFICATE
      tls_privatekey = KEY
      auth_advertise_hosts = ${if def:tls_in_cipher {*}}
      acl_smtp_rcpt = accept authenticated = *
      begin routers
      all:
        driver = accept
        transport = mailbox
      begin transports
      mailbox:
        driver = appendfile
        directory = FOLDER/mail
        maildir_format
        envelope_to_add
        user = Debian-exim
      begin authenticators
      PLAIN:
        driver = plaintext
        server_prompts = :
        server_condition = ${if eq{$auth3}{PASSWORD}}
      """;

  private final int port = StablePorts.next();
  private final Path folder;
  private final Path passwordFile;

  EximServer(UnprivilegedHost host, LoopbackCertificate tls)
      throws IOException, InterruptedException {
    folder = host.copy(Downloads.fromDebian("exim4-daemon-light", "libnss-wrapper"), "exim");
    passwordFile = host.write("exim/password", PASSWORD);
    Path configuration =
        host.write(
            "exim/exim.conf",
            CONFIGURATION
                .replace("PORT", Integer.toString(port))
                .replace("PASSWORD", PASSWORD)
                .replace("CERTIFICATE", tls.certificate().toString())
                .replace("KEY", tls.key().toString())
                .replace("FOLDER", folder.toString()));
    // Exim refuses to start without the user Debian-exim, so it gets a list of users of its own.
    String user = "Debian-exim:x:%d:%d::/:/bin/false\n".formatted(host.id("uid"), host.id("gid"));
    String group = "Debian-exim:x:%d:\n".formatted(host.id("gid"));
    Map<String, String> environment = new HashMap<>(Downloads.libraries(folder));
    environment.put("LD_PRELOAD", "libnss_wrapper.so");
    environment.put("NSS_WRAPPER_PASSWD", host.write("exim/passwd", user).toString());
    environment.put("NSS_WRAPPER_GROUP", host.write("exim/group", group).toString());
    host.start(
            "exim",
            environment,
            List.of(folder + "/usr/sbin/exim4", "-C", configuration.toString(), "-bdf"))
        .awaitPort(port);
  }

  /** Returns the service's settings for this server. */
  Map<String, String> settings() {
    return Map.of(
        "CANDOUR_MAIL_HOST", "127.0.0.1",
        "CANDOUR_MAIL_PORT", Integer.toString(port),
        "CANDOUR_MAIL_FROM", "candour@example.org",
        "CANDOUR_MAIL_USER", "candour",
        "CANDOUR_MAIL_PASSWORD_FILE", passwordFile.toString());
  }

  /** Waits until an email has been delivered to this address, and returns it. */
  MimeMessage awaitEmailTo(String address) {
    return Polling.until("an email to " + address, () -> emailsTo(address), all -> !all.isEmpty())
        .get(0);
  }

  private List<MimeMessage> emailsTo(String address) throws IOException, MessagingException {
    List<MimeMessage> emails = new ArrayList<>();
    File[] delivered = folder.resolve("mail/new").toFile().listFiles();
    for (File file : Objects.requireNonNullElse(delivered, new File[0])) {
      try (InputStream content = Files.newInputStream(file.toPath())) {
        MimeMessage email = new MimeMessage(Session.getInstance(new Properties()), content);
        if (address.equals(email.getHeader("Envelope-to", ","))) {
          emails.add(email);
        }
      }
    }
    return emails;
  }
}
