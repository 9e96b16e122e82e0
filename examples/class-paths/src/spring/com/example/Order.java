package com.example;

import org.springframework.data.annotation.Id;
import org.springframework.data.cassandra.core.mapping.Table;

@Table("orders")
record Order(@Id String customer, String item) {}
