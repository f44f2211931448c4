package org.candour.deploy.stories;

import com.fasterxml.jackson.databind.JsonNode;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.deploy.api.ServedOpenApiSchemas;
import org.candour.deploy.api.TestApiClient;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.ProcessScopedResource;
import org.candour.deploy.launch.RunningService;

/** The service with a test mail server, and an email address for every user of one partnership. */
final class ServiceWithMail implements AutoCloseable {
  static final String PARTNERSHIP = "mk-together";

  private static final ProcessScopedResource<ServiceWithMail> WITH_SCRIPTS =
      new ProcessScopedResource<>(ServiceWithMail::start);
  private static final ProcessScopedResource<ServiceWithMail> WITHOUT =
      new ProcessScopedResource<>(ServiceWithMail::start);
  private static final String HERE = "127.0.0.1";
  private static final long PATIENCE = 60_000;

  private final GreenMail mails;
  private final RunningService service;

  private ServiceWithMail(GreenMail mails, RunningService service) {
    this.mails = mails;
    this.service = service;
  }

  /**
   * Returns one instance per mode, with or without JavaScript, because a story can run only once on
   * a service.
   */
  static ServiceWithMail get(boolean scripts) {
    return (scripts ? WITH_SCRIPTS : WITHOUT).get();
  }

  private static ServiceWithMail start() {
    GreenMail mails = new GreenMail(new ServerSetup(0, HERE, ServerSetup.PROTOCOL_SMTP));
    mails.start();
    RunningService service = RunningService.withMail("stories-home", mails.getSmtp().getPort());
    ServiceWithMail with = new ServiceWithMail(mails, service);
    with.assignEmailAddresses();
    return with;
  }

  /** Sets the addresses through the REST API, as the business unit. */
  private void assignEmailAddresses() {
    String people = "/partnerships/" + PARTNERSHIP + "/people";
    TestApiClient unit =
        new TestApiClient(
            address().resolve("/api"), token(), new ServedOpenApiSchemas("components: {}"));
    for (JsonNode otherPerson : unit.get(people).expectStatus(200).body().path("people")) {
      if (!otherPerson.has("address")) {
        String person = otherPerson.path("person").asText();
        unit.post(
                people + "/entries",
                "{'do': 'name-person', 'person': '"
                    + person
                    + "', 'name': '"
                    + otherPerson.path("name").asText()
                    + "', 'address': '"
                    + address(person)
                    + "'}")
            .expectStatus(200);
      }
    }
  }

  private Optional<String> token() {
    try {
      return Optional.of(
          DemoSignInClient.of(HttpClient.newHttpClient(), address())
              .token(new DemoSignInClient.Person(PARTNERSHIP, "grace-adeyemi")));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static String address(String person) {
    return person + "@example.org";
  }

  /** Returns the base URL of the service. */
  URI address() {
    return service.baseUrl();
  }

  /** Waits for and returns the newest email to this person that contains all these words. */
  ReceivedEmail to(String person, String... words) throws MessagingException, IOException {
    flushOutbox();
    long end = System.currentTimeMillis() + PATIENCE;
    Optional<ReceivedEmail> found = find(person, words);
    while (found.isEmpty()) {
      if (System.currentTimeMillis() > end) {
        throw new AssertionError(
            "no mail to "
                + person
                + " with "
                + List.of(words)
                + "; the newest is "
                + find(person).map(ReceivedEmail::text));
      }
      mails.waitForIncomingEmail(1000, mails.getReceivedMessages().length + 1);
      found = find(person, words);
    }
    return found.get();
  }

  private Optional<ReceivedEmail> find(String person, String... words)
      throws MessagingException, IOException {
    List<ReceivedEmail> found = new ArrayList<>();
    for (MimeMessage mail : mails.getReceivedMessages()) {
      if (GreenMailUtil.getAddressList(mail.getAllRecipients()).contains(address(person))) {
        found.add(ReceivedEmail.of(mail));
      }
    }
    return found.stream()
        .filter(receivedEmail -> receivedEmail.has(words))
        .reduce((earlier, later) -> later);
  }

  /**
   * Sends queued emails immediately. They normally wait a few minutes, so that related messages are
   * batched.
   */
  private void flushOutbox() {
    String result =
        new DatabaseClient(service.home())
            .query(
                "update candour.outbox set put_at = put_at - interval 15 minute,"
                    + " next_at = next_at - interval 15 minute where state = 'waiting'");
    if (!result.isEmpty()) {
      throw new IllegalStateException(result);
    }
  }

  /** Waits until every waiting email is sent, so that the next is not part of a digest. */
  void sendWaitingMail() throws InterruptedException {
    flushOutbox();
    DatabaseClient database = new DatabaseClient(service.home());
    long end = System.currentTimeMillis() + PATIENCE;
    while (!database
        .query(
            "select 1 from candour.outbox where state = 'waiting' and next_at < utc_timestamp() and partnership = '"
                + PARTNERSHIP
                + "' limit 1")
        .isEmpty()) {
      if (System.currentTimeMillis() > end) {
        throw new AssertionError("emails are still waiting");
      }
      Thread.sleep(500);
    }
  }

  @Override
  public void close() {
    service.close();
    mails.stop();
  }
}
