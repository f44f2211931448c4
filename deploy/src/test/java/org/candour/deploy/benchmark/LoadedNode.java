package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.people.auth.SessionLimits;
import org.candour.application.people.auth.SessionService;
import org.candour.deploy.benchmark.LoadResult.Reading;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.CloseableStore;

/** A node that is ready for the design load, with its reminders held back. */
final class LoadedNode implements AutoCloseable {
  private static final List<String> UNIT = List.of(SmallHeapService.MANAGER.id(), "martin-ellery");
  private static final List<String> PARTNERS = List.of("tom-ferris", "imran-qureshi", "priya-nair");

  private static final long SIGNING_SECONDS = 300;

  /**
   * Each client reads its answers on one thread. On busy cores a single thread falls behind, and
   * its delay would be counted as the service's.
   */
  private static final int CLIENTS = 8;

  private final HostedService service;
  private final ProcessorClock processors;
  private final List<SimulatedPageUser> users = new ArrayList<>();
  private final BusyPartnership busy;
  private final Instant ready = Instant.now();

  private LoadedNode(HostedService service) {
    this.service = service;
    this.processors = new ProcessorClock(service.running().service().process());
    this.busy = new BusyPartnership(service.running().door(), new JobWatcher(service));
  }

  /** After a short warm-up the signing interval is shorter too, so that signing is measured. */
  static LoadedNode start(Path home, Duration warmUp) throws Exception {
    JobWatcher.resetReminders(home);
    long signing = Math.min(SIGNING_SECONDS, warmUp.toSeconds() + 60);
    return new LoadedNode(
        HostedService.start(home, Map.of("CANDOUR_HEADS_SECONDS", Long.toString(signing))));
  }

  /** Signs the users in, prepares the first pack, and waits until the node has signed its heads. */
  void prepare(int userCount, int partnerships) throws Exception {
    service.enlargeBufferPool();
    signIn(userCount, partnerships);
    // as a load balancer would, so that the first health check is not made in overload
    service.running().manager().page("/health/ready");
    busy.prepareFirstPack();
    jobs().awaitFirstSigning(ready);
  }

  /** Begins the sessions in the database, because the demo signs in only its own users. */
  private void signIn(int count, int partnerships) {
    String references =
        "select reference from review_case where partnership = '%s' and not matter and status "
            .formatted(PartnershipCopier.partnership(1).value());
    List<String> open = service.query(references + "= 'open'").lines().toList();
    // four in five of the cases that the business unit opens are open ones
    List<String> opened = new ArrayList<>(open);
    opened.addAll(
        service.query(references + "<> 'open' limit " + open.size() / 4).lines().toList());
    long unitUsers = IntStream.range(0, count).filter(LoadedNode::isInUnit).count();
    int largestUnit = (int) ((unitUsers + partnerships - 1) / partnerships);
    DemoSignInClient door = service.running().door();
    List<HttpClient> clients = Stream.generate(LoadedNode::newClient).limit(CLIENTS).toList();
    try (CloseableStore store = service.running().openStore()) {
      Duration day = Duration.ofDays(1);
      SessionService sessions =
          new SessionService(
              store, service.clock().source(), new SessionLimits(day, day, Duration.ZERO, day));
      int inUnits = 0;
      for (int user = 0; user < count; user++) {
        boolean unit = isInUnit(user);
        // each kind of user is dealt to the partnerships in turn
        int number = unit ? inUnits++ : user - inUnits;
        int copy = number % partnerships + 1;
        int place = number / partnerships;
        List<String> names = unit ? UNIT : PARTNERS;
        PersonId person = PartnershipCopier.person(names.get((copy + place) % names.size()), copy);
        users.add(
            new SimulatedPageUser(
                PageClient.of(door, sessions.begin(person, Optional.empty()).value())
                    .using(clients.get(user % CLIENTS)),
                PartnershipCopier.partnership(copy),
                unit ? opened : List.of(),
                unit ? share(open, place, largestUnit) : List.of(),
                user * 7_919L));
      }
    }
  }

  /** It has no thread pool, whose hand-overs would take CPU time from the service. */
  private static HttpClient newClient() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .executor(Runnable::run)
        .build();
  }

  /** Three in five users, so that the share of saves does not depend on the number of users. */
  private static boolean isInUnit(int user) {
    return user % 5 < 3;
  }

  /** Gives colleagues different cases to change, so that no save replaces or refuses another. */
  private static List<String> share(List<String> open, int place, int colleagues) {
    assertThat(open).as("open cases in a partnership").hasSizeGreaterThanOrEqualTo(colleagues);
    return IntStream.range(0, open.size())
        .filter(index -> index % colleagues == place)
        .mapToObj(open::get)
        .toList();
  }

  /** Returns this many users in a fixed random order. */
  List<SimulatedPageUser> users(int count) {
    List<SimulatedPageUser> chosen = new ArrayList<>(users.subList(0, count));
    Collections.shuffle(chosen, new Random(1));
    return chosen;
  }

  Reading read() throws IOException, InterruptedException {
    return Reading.of(service.running(), processors);
  }

  HostedService service() {
    return service;
  }

  BusyPartnership busy() {
    return busy;
  }

  JobWatcher jobs() {
    return new JobWatcher(service);
  }

  @Override
  public void close() throws IOException {
    busy.close();
    service.close();
  }
}
