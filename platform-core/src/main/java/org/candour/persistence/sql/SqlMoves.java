package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.store.moves.Moves;
import org.candour.persistence.row.ColumnTimes;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/** The JDBC repository for migrations of cases to another policy version. */
public record SqlMoves(Sql sql) implements Moves {
  private static final int TOGETHER = 500;

  private static String code(State state) {
    return state.name().toLowerCase(Locale.ROOT);
  }

  private static State state(String code) {
    return State.valueOf(code.toUpperCase(Locale.ROOT));
  }

  @Override
  public void begin(PartnershipId p, MoveRow move, List<String> caseIds) {
    sql.update(
        "insert into move (partnership, id, framework, person, started_at) values (?, ?, ?, ?, ?)",
        p.value(),
        move.id(),
        move.framework(),
        move.person().value(),
        ColumnTimes.compared(move.startedAt()));
    for (int from = 0; from < caseIds.size(); from += TOGETHER) {
      List<List<Object>> rows = new ArrayList<>();
      caseIds
          .subList(from, Math.min(caseIds.size(), from + TOGETHER))
          .forEach(id -> rows.add(List.of(p.value(), move.id(), id, code(State.WAITING), "")));
      sql.insert("move_case (partnership, move_id, case_id, state, why)", rows, "");
    }
  }

  @Override
  public Optional<MoveRow> newest(PartnershipId p, int framework) {
    return sql
        .query(
            "select * from move where partnership = ? and framework = ? order by id desc limit 1",
            SqlMoves::move,
            List.of(p.value(), framework))
        .stream()
        .findFirst();
  }

  @Override
  public Optional<MoveRow> waiting(PartnershipId p) {
    return sql
        .query(
            "select m.* from move_case c join move m on m.partnership = c.partnership"
                + " and m.id = c.move_id where c.partnership = ? and c.state = ?"
                + " order by c.move_id limit 1",
            SqlMoves::move,
            List.of(p.value(), code(State.WAITING)))
        .stream()
        .findFirst();
  }

  private static MoveRow move(ResultSet row) throws SQLException {
    return new MoveRow(
        row.getString("id"),
        row.getInt("framework"),
        new PersonId(row.getString("person")),
        row.getTimestamp("started_at").toInstant());
  }

  @Override
  public List<MovedRow> cases(PartnershipId p, String move, State state, int most) {
    return sql.query(
        "select m.case_id, c.reference, m.state, m.why from move_case m join review_case c"
            + " on c.partnership = m.partnership and c.id = m.case_id where m.partnership = ?"
            + " and m.state = ? and m.move_id = ? order by m.case_id limit ?",
        row ->
            new MovedRow(
                row.getString(1), row.getString(2), state(row.getString(3)), row.getString(4)),
        List.of(p.value(), code(state), move, most));
  }

  @Override
  public Set<String> moved(PartnershipId p, int framework) {
    return Set.copyOf(
        sql.query(
            "select distinct c.case_id from move_case c join move m on m.partnership ="
                + " c.partnership and m.id = c.move_id where c.partnership = ? and c.state = ?"
                + " and m.framework = ?",
            row -> row.getString(1),
            List.of(p.value(), code(State.MOVED), framework)));
  }

  @Override
  public Map<State, Long> count(PartnershipId p, String move) {
    Map<State, Long> counts = new EnumMap<>(State.class);
    sql.query(
            "select state, count(*) from move_case where partnership = ? and move_id = ?"
                + " group by state",
            row -> Map.entry(state(row.getString(1)), row.getLong(2)),
            List.of(p.value(), move))
        .forEach(count -> counts.put(count.getKey(), count.getValue()));
    return counts;
  }

  @Override
  public boolean settle(PartnershipId p, String move, String caseId, State state, String why) {
    return sql.update(
            "update move_case set state = ?, why = ? where partnership = ? and move_id = ?"
                + " and case_id = ? and state = ?",
            code(state),
            why,
            p.value(),
            move,
            caseId,
            code(State.WAITING))
        > 0;
  }

  @Override
  public int stop(PartnershipId p, String move) {
    return sql.update(
        "update move_case set state = ? where partnership = ? and move_id = ? and state = ?",
        code(State.STOPPED),
        p.value(),
        move,
        code(State.WAITING));
  }
}
