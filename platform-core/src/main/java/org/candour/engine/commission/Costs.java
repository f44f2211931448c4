package org.candour.engine.commission;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.domain.journal.CommissionEvent.CostRecorded;

/** The budget and costs of one review, in pence. */
public record Costs(List<Line> lines) {
  public Costs {
    lines = List.copyOf(lines);
  }

  /** One amount, with the sequence number of its entry. */
  public record Line(long sequence, LocalDate day, CostRecorded cost) {
    public String description() {
      return cost.displayTextOf(CommissionEvent.DESCRIPTION);
    }
  }

  /** Returns the latest budget, if one was set. */
  public Optional<Long> budget() {
    return of(CostKind.BUDGET).reduce((earlier, later) -> later).map(line -> line.cost().pence());
  }

  public Stream<Line> of(CostKind kind) {
    return lines.stream().filter(line -> line.cost().costKind() == kind);
  }

  public long sum(CostKind kind) {
    return of(kind).mapToLong(line -> line.cost().pence()).sum();
  }

  /**
   * Returns the total cost: all invoices, plus what is committed but not yet invoiced, less
   * credits. An invoice against a commitment is therefore not counted twice.
   */
  public long total() {
    return Math.max(0, sum(CostKind.INVOICE) + notYetInvoiced() - moneyBack());
  }

  /**
   * Returns the credits other than those against a commitment, which only reduce what remains of
   * it.
   */
  public long moneyBack() {
    return of(CostKind.CREDIT)
        .filter(line -> line.cost().commitment().isEmpty())
        .mapToLong(line -> line.cost().pence())
        .sum();
  }

  /** Returns what remains of all commitments after their invoices and credits. */
  public long notYetInvoiced() {
    return of(CostKind.COMMITMENT).mapToLong(this::remainderOf).sum();
  }

  /** Returns what remains of a commitment after its invoices and credits. */
  public long remainderOf(Line commitment) {
    long settled =
        lines.stream()
            .filter(line -> line.cost().commitment().equals(Optional.of(commitment.sequence())))
            .mapToLong(line -> line.cost().pence())
            .sum();
    return Math.max(0, commitment.cost().pence() - settled);
  }

  /** Returns the amount over budget; 0 if within it, or if no budget is set. */
  public long overspend() {
    return budget().map(limit -> Math.max(0, total() - limit)).orElse(0L);
  }

  /** Returns the sequence number of the last entry that increased the overspend, or 0. */
  public long lastRiseInOverspend() {
    for (int count = lines.size(); count > 0; count--) {
      if (new Costs(lines.subList(0, count)).overspend()
          > new Costs(lines.subList(0, count - 1)).overspend()) {
        return lines.get(count - 1).sequence();
      }
    }
    return 0;
  }
}
