package org.candour.deploy.health;

/** The operations with which the launcher drains a node before it stops. */
public interface RequestGateMXBean {
  String NAME = "org.candour:type=RequestGate";

  /** Makes the readiness probe fail. Requests are still served. */
  void failReadiness();

  /** Answers new requests with 503. */
  void refuseRequests();

  int getRunningRequests();
}
