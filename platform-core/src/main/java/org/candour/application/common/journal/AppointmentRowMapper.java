package org.candour.application.common.journal;

import java.util.Optional;
import org.candour.application.common.store.AppointmentRow;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.engine.people.AppointmentStatus;

/** Maps appointments and holdings to and from database rows. */
public final class AppointmentRowMapper {
  private static final String POST = "post";
  private static final String REVIEW_ROLE = "review";
  private static final String SEAT = "seat";
  private static final String DEPUTY = "deputy";
  private static final String AGENCY = "agency";

  private AppointmentRowMapper() {}

  public static AppointmentRow row(AppointmentStatus status) {
    Appointment appointment = status.appointment();
    return new AppointmentRow(
        status.id(),
        appointment.person(),
        appointment.agency(),
        kind(appointment.holding()),
        body(appointment.holding()),
        postOrSeat(appointment.holding()),
        appointment.from(),
        appointment.until(),
        appointment.left(),
        status.withdrawn());
  }

  public static Appointment appointment(AppointmentRow row) {
    return new Appointment(
        row.person(),
        row.agency(),
        of(row.kind(), row.agency(), row.body(), row.holding()),
        row.from(),
        row.until(),
        row.left());
  }

  /**
   * Builds a holding from its columns.
   *
   * @param kind {@code post}, {@code seat}, {@code deputy} or {@code agency}
   * @param body the body, for a seat
   * @param postOrSeat the post or seat id
   */
  public static Holding of(
      String kind, String agency, Optional<String> body, Optional<String> postOrSeat) {
    String held = postOrSeat.orElse("");
    return switch (kind) {
      case POST -> new HoldsPost(held);
      case REVIEW_ROLE -> new HoldsReviewRole(held, body.orElse(""));
      case SEAT -> new HoldsSeat(body.orElse(""), held);
      case DEPUTY -> new Deputises(body.orElse(""), held);
      default -> new WorksFor(agency);
    };
  }

  /** Returns the holding's kind: {@code post}, {@code seat}, {@code deputy} or {@code agency}. */
  public static String kind(Holding holding) {
    if (holding instanceof HoldsReviewRole) {
      return REVIEW_ROLE;
    }
    if (holding instanceof HoldsPost) {
      return POST;
    }
    if (holding instanceof HoldsSeat) {
      return SEAT;
    }
    if (holding instanceof Deputises) {
      return DEPUTY;
    }
    return AGENCY;
  }

  /** Returns the body id for a seat, or the commission for a role in one review. */
  public static Optional<String> body(Holding holding) {
    if (holding instanceof HoldsReviewRole role) {
      return Optional.of(role.commission());
    }
    if (holding instanceof HoldsSeat seat) {
      return Optional.of(seat.body());
    }
    return holding instanceof Deputises seat ? Optional.of(seat.body()) : Optional.empty();
  }

  /** Returns the post or seat id. */
  public static Optional<String> postOrSeat(Holding holding) {
    if (holding instanceof HoldsReviewRole role) {
      return Optional.of(role.post());
    }
    if (holding instanceof HoldsPost post) {
      return Optional.of(post.post());
    }
    if (holding instanceof HoldsSeat seat) {
      return Optional.of(seat.seat());
    }
    return holding instanceof Deputises seat ? Optional.of(seat.seat()) : Optional.empty();
  }
}
