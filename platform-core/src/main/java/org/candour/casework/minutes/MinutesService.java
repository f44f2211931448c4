package org.candour.casework.minutes;

import java.util.List;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.MeetingRow;
import org.candour.casework.store.ReadKind;

/** Commands and queries on meeting minutes. */
public record MinutesService(CommandRunner runner, QueryRunner queries) {

  /**
   * Returns a meeting's minutes as the caller may read them.
   *
   * @param version the version; if empty, the newest available to the caller
   */
  public Optional<MinutesView> view(
      Who who, String body, String meeting, Optional<Integer> version) {
    return queries.find(
        who, ReadKind.MEETING, request -> new MinutesViews(request, body, meeting).opened(version));
  }

  /** Returns the minutes that await the caller. */
  public List<MinutesView.Waiting> waiting(Who who) {
    return queries
        .read(
            who,
            request ->
                request.tx().minutes().waiting(request.partnership(), who.person()).stream()
                    .map(row -> waiting(request, row))
                    .toList())
        .orElse(List.of());
  }

  private static MinutesView.Waiting waiting(Request request, MeetingRow row) {
    return new MinutesView.Waiting(
        row.body(),
        request.bodyName(row.body()),
        row.meeting(),
        row.starts(),
        new MinutesViews(request, row.body(), row.meeting()).standing().waiting().isEmpty());
  }

  /** Edits, sends, confirms or returns the minutes. */
  public Outcome<MinutesView> on(
      Who who, String body, String meeting, Command.OnMinutes command, Terms terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.of(body + "/" + meeting),
        change -> {
          new MinutesWriting(change, body, meeting).carryOut(command);
          return new CommandRunner.Written<>(
              new MinutesViews(change.request(), body, meeting)
                  .of(Optional.empty())
                  .orElseThrow(() -> new Undone(new Outcome.NotFound<>("minutes"))),
              meeting);
        },
        where ->
            view(who, body, where, Optional.empty())
                .<Outcome<MinutesView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("minutes")));
  }
}
