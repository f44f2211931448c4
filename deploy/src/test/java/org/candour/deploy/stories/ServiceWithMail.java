package org.candour.deploy.stories;

import com.fasterxml.jackson.databind.JsonNode;
import com.icegreen.greenmail.util.GreenMailUtil;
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
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.MailingDemo;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.launch.ProcessScopedResource;

/** The service with a test mail server, and an email address for every user of one partnership. */
final class ServiceWithMail implements AutoCloseable {
  static final String PARTNERSHIP = "mk-together";

  private static final ProcessScopedResource<ServiceWithMail> SHARED =
      new ProcessScopedResource<>(ServiceWithMail::start);

  private final MailingDemo demo;

  private ServiceWithMail(MailingDemo demo) {
    this.demo = demo;
  }

  static ServiceWithMail get() {
    return SHARED.get();
  }

  private static ServiceWithMail start() {
    ServiceWithMail with = new ServiceWithMail(MailingDemo.start("stories-home"));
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
    return demo.service().baseUrl();
  }

  /** Waits for and returns the newest email to this person that contains all these words. */
  ReceivedEmail to(String person, String... words) {
    demo.skipBatchingDelay();
    return Polling.until(
            person + " has an email with " + List.of(words),
            () -> find(person, words),
            Optional::isPresent)
        .orElseThrow();
  }

  private Optional<ReceivedEmail> find(String person, String... words)
      throws MessagingException, IOException {
    List<ReceivedEmail> found = new ArrayList<>();
    for (MimeMessage mail : demo.received()) {
      if (GreenMailUtil.getAddressList(mail.getAllRecipients()).contains(address(person))) {
        found.add(ReceivedEmail.of(mail));
      }
    }
    return found.stream()
        .filter(receivedEmail -> receivedEmail.has(words))
        .reduce((earlier, later) -> later);
  }

  /** Waits until every waiting email is sent, so that the next is not part of a digest. */
  void sendWaitingMail() {
    demo.sendWaitingMail();
  }

  @Override
  public void close() {
    demo.close();
  }
}
