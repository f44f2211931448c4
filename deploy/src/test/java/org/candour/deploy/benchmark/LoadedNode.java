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
import org.candour.application.people.auth.SessionLimits;
import org.candour.application.people.auth.SessionService;
import org.candour.deploy.benchmark.LoadResult.Reading;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.persistence.CloseableStore;

/** A node that is ready for the design load, with its reminders held back. */
final class LoadedNode implements AutoCloseable {
  /** A partnership's first user is in the business unit, and the others take these in turn. */
  private static final List<String> PARTNERS = List.of("tom-ferris", "imran-qureshi", "priya-nair");

  private static final long SIGNING_SECONDS = 300;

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
    // as a production database would be sized; the embedded one is sized for the demo
    assertThat(service.query("set global innodb_buffer_pool_size = 2147483648")).isEmpty();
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
    DemoSignInClient door = service.running().door();
    // without a thread pool, whose hand-overs would take CPU time from the service
    HttpClient http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(Runnable::run)
            .build();
    try (CloseableStore store = service.running().openStore()) {
      Duration day = Duration.ofDays(1);
      SessionService sessions =
          new SessionService(
              store, service.clock().source(), new SessionLimits(day, day, Duration.ZERO, day));
      for (int user = 0; user < count; user++) {
        int copy = user % partnerships + 1;
        boolean unit = user < partnerships;
        String name = unit ? SmallHeapService.MANAGER.id() : PARTNERS.get(user % PARTNERS.size());
        String session =
            sessions.begin(PartnershipCopier.person(name, copy), Optional.empty()).value();
        users.add(
            new SimulatedPageUser(
                PageClient.of(door, session).using(http),
                PartnershipCopier.partnership(copy),
                unit ? opened : List.of(),
                unit ? open : List.of(),
                user * 7_919L));
      }
    }
  }

  /** Returns this many users in a fixed random order. The business units are the first to count. */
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
