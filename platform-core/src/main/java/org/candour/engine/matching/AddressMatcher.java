package org.candour.engine.matching;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.candour.engine.matching.PlacePhrases.House;
import org.candour.engine.matching.PlacePhrases.Place;

/** Compares addresses with each other, and parses each of them only once. */
public final class AddressMatcher {
  private final Map<String, Place> places = new ConcurrentHashMap<>();
  private final Map<String, House> houses = new ConcurrentHashMap<>();

  /** Applies {@link Place#mayBeSameAs}. */
  public boolean mayBeSame(String address, String other) {
    return places
        .computeIfAbsent(address, Place::at)
        .mayBeSameAs(places.computeIfAbsent(other, Place::at));
  }

  /** Applies {@link House#isSameAs}. */
  public boolean isSameHouse(String address, String other) {
    return houses
        .computeIfAbsent(address, House::at)
        .isSameAs(houses.computeIfAbsent(other, House::at));
  }
}
