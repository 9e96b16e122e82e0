package com.example;

import com.fasterxml.jackson.annotation.JsonProperty;

/** An order. Akka's Jackson 2.11 needs the annotations to read a record. */
public record Order(
        @JsonProperty("item") String item,
        @JsonProperty("amount") int amount) implements CborSerializable {}
